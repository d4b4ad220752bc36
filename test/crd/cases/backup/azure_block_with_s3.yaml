# A block that would be ignored is refused.
# expect: refused
# message: spec.backup.target.azure
# message: the block azure belongs to provider azure
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: azure-block-with-s3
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
      azure:
        storageAccount: a
