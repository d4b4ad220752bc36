# A file device needs its file.
# expect: refused
# message: spec.selfInit.requests[0].auditDevice.fileOptions
# message: type file needs fileOptions.filePath
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: request-file-device-without-path
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  selfInit:
    enabled: true
    requests:
    - name: a
      operation: update
      path: sys/audit/f
      auditDevice:
        type: file
