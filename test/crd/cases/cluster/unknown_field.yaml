# A misspelt field is refused instead of dropped.
# expect: refused
# message: unknown field "spec.storage.sise"
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: unknown-field
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
    sise: 1Gi
  tls:
    enabled: true
