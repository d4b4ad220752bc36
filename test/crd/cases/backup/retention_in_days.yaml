# Go durations have no days.
# expect: refused
# message: spec.backup.retention.maxAge
# message: units h, m or s
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: retention-in-days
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
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    retention:
      maxAge: 7d
