# The chart's auditStorage, an audit volume for each server where no class offers ReadWriteMany.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: ledger, namespace: ledger}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  storage: {size: 10Gi, storageClassName: block}
  tls: {enabled: true}
  auditFileStorage:
    mode: PerServer
    size: 5Gi
    storageClassName: block
  audit:
  - path: file
    type: file
    fileOptions: {filePath: /openbao/audit/audit.log}
  - path: stdout
    type: file
    fileOptions: {filePath: stdout}
