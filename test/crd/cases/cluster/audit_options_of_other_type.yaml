# A block that would be ignored is refused.
# expect: refused
# message: spec.audit[0].fileOptions
# message: only a device of type file takes fileOptions
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: audit-options-of-other-type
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
    fileOptions:
      filePath: x
