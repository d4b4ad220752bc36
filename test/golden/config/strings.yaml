apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  replicas: 1
  storage: {size: 1Gi}
  tls: {enabled: true}
  configuration: {allowAuditLogPrefixing: true}
  audit:
  - path: quoted
    type: file
    description: "a \"quoted\" \\ text,\n\ttwo lines, ${HOSTNAME}, ${other}, %{x}, héé"
    fileOptions: {filePath: stdout}
  telemetry: {metricsPrefix: "${POD_IP}-$x-${y}"}
