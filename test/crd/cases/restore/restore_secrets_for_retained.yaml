# The copy that single secrets are read from is never kept.
# expect: refused
# message: needs clusterTemplate and targetLifecycle: Disposable
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-secrets-for-retained
spec:
  cluster: bao-old
  secretsFor: bao
  force: true
  targetLifecycle: Retain
  source:
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    select: {cluster: bao}
  clusterTemplate:
    version: 2.6.2
    storage: {size: 1Gi}
    tls: {enabled: true}
    unseal: {type: static}
