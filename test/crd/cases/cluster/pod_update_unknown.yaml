# An unknown way of updating pods lists the known ones.
# expect: refused
# message: spec.upgrade.podUpdate: Unsupported value: "InPlace"
# message: "InPlaceIfPossible", "Replace"
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: pod-update-unknown
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  upgrade:
    podUpdate: InPlace
