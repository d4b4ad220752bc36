# Six fields are another kind of cron.
# expect: refused
# message: spec.backup.schedule
# message: must be five cron fields
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: schedule-with-seconds
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  backup:
    schedule: 0 0 3 * * *
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
