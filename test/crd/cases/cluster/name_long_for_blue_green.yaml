# Revisions make the names of StatefulSets longer.
# expect: refused
# message: spec.upgrade.strategy
# message: at most 35 characters
# message: use RollingUpdate or a shorter name
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  upgrade:
    strategy: BlueGreen
