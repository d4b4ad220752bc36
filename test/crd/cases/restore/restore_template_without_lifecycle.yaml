# Somebody must decide what becomes of the new cluster.
# expect: refused
# message: spec.targetLifecycle
# message: is needed with clusterTemplate: Retain or Disposable
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-template-without-lifecycle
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
