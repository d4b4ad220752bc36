# A restore into a new cluster.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-fresh-cluster
spec:
  cluster: fresh
  source:
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    key: prod/team/bao/a.snap
    expectedClusterID: x
    expectedVersion: 2.7.2
    expectedDigest: sha256:0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a
    expectedSize: 1000
  force: true
  scratchVolume: {storageClassName: standard}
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
  targetLifecycle: Disposable
  cleanupAfterSeconds: 60
