# A test needs to know when.
# expect: refused
# message: spec.backup.restoreTest.schedule
# message: set schedule or everySuccessfulBackups, and only one of them
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: restore-test-without-trigger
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
    restoreTest:
      namespace: d
      clusterTemplate:
        version: 2.7.2
        storage:
          size: 10Gi
        tls:
          enabled: true
        unseal:
          type: static
          credentialsSecretRef:
            name: key
