# A copy for single secrets needs neither the cluster ID nor the version of its snapshot.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-secrets-for
spec:
  cluster: bao-old
  secretsFor: bao
  force: true
  targetLifecycle: Disposable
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
