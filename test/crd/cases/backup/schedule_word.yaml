# As people write it in a crontab.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: schedule-word
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  backup:
    schedule: '@daily'
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
