# Object stores refuse small parts.
# expect: refused
# message: spec.backup.target.partSize
# message: should be greater than or equal to 5242880
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: part-size-small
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
      partSize: 1024
