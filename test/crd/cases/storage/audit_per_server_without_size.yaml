# Each server's claim needs a size.
# expect: refused
# message: mode PerServer needs size
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: audit-per-server-without-size
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  auditFileStorage:
    mode: PerServer
