# A role is an AWS word.
# expect: refused
# message: spec.backup.target.roleArn
# message: only provider s3 takes roleArn; use workloadIdentity
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: role-with-gcs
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
      provider: gcs
      roleArn: arn
