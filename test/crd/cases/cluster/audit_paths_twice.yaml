# Devices are told apart by their paths.
# expect: refused
# message: spec.audit[1]: Duplicate value: {"path":"a"}
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: audit-paths-twice
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  audit:
  - type: syslog
    path: a
  - type: syslog
    path: a
