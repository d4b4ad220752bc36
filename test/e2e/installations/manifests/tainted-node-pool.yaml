# Servers on a tainted pool of platform nodes, with a high priority; backup Jobs have to run there too.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: keep, namespace: keep}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  storage: {size: 10Gi}
  tls: {enabled: true}
  scheduling:
    nodeSelector: {example.com/pool: platform}
    tolerations:
    - {key: example.com/pool, operator: Equal, value: platform, effect: NoSchedule}
    priorityClassName: platform-critical
  backup:
    schedule: "0 2 * * *"
    tokenSecretRef: {name: keep-backup-token}
    target:
      endpoint: https://s3.example.com
      bucket: keep-snapshots
      credentialsSecretRef: {name: keep-store}
