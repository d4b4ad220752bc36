# An unknown seal lists the known ones.
# expect: refused
# message: spec.unseal.type: Unsupported value: "shamir"
# message: "transit"
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: unseal-type-unknown
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  unseal:
    type: shamir
