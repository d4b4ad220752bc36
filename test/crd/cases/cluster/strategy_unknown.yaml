# An unknown strategy lists the known ones.
# expect: refused
# message: spec.upgrade.strategy: Unsupported value: "Recreate"
# message: "RollingUpdate", "BlueGreen"
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: strategy-unknown
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  upgrade:
    strategy: Recreate
