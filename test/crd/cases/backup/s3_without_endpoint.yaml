# An s3 store is reached at an endpoint.
# expect: refused
# message: spec.backup.target.endpoint
# message: provider s3 needs endpoint
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: s3-without-endpoint
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  backup:
    schedule: 0 3 * * *
    target:
      bucket: b
