# What is switched off is not judged: templates write empty texts there.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: switched-off
spec:
  version: 2.7.2
  profile: Development
  storage:
    size: 10Gi
  tls:
    enabled: false
    mode: ACME
    acme:
      directoryURL: https://acme.example.com
    rotationPeriod: ''
  ingress:
    enabled: false
    host: ''
  gateway:
    enabled: false
    hostname: ''
    gatewayRef:
      name: ''
  selfInit:
    enabled: false
    oidc:
      enabled: false
      additionalSubjects: {}
  imageVerification:
    enabled: false
    failurePolicy: Block
    issuerRegExp: .*
  observability:
    metrics:
      enabled: false
      serviceMonitor:
        enabled: false
        authorization:
          credentialsSecret:
            name: ''
        tlsConfig:
          caConfigMap:
            name: ''
          caSecret:
            name: ''
  maintenance:
    enabled: false
    restartAt: ''
  runtime:
    restartAt: '2026-01-15T10:00:00Z'
