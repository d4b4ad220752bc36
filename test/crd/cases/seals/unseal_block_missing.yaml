# A seal needs its block.
# expect: refused
# message: spec.unseal.transit
# message: type transit needs the block transit
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: unseal-block-missing
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  unseal:
    type: transit
