# A size where the block with the size belongs.
# expect: refused
# message: spec.storage
# message: must be of type object
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: type-text-for-block
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage: 10Gi
  tls:
    enabled: true
