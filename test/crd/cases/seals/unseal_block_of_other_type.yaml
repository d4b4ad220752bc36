# A block that would be ignored is refused.
# expect: refused
# message: spec.unseal.awskms
# message: the block awskms belongs to type awskms; remove it or change type
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: unseal-block-of-other-type
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  unseal:
    awskms:
      region: r
      kmsKeyID: k
