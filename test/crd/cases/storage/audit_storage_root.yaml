# A volume is not mounted over everything.
# expect: refused
# message: spec.auditFileStorage.mountPath
# message: must be an absolute path below /
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: audit-storage-root
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  auditFileStorage:
    mode: ManagedPVC
    size: 1Gi
    mountPath: /
