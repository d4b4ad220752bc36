# Clients get a certificate of a public CA from cert-manager, which cannot carry the servers' inner names.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: porch, namespace: porch}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  storage: {size: 10Gi}
  tls:
    enabled: true
    publicSecretName: porch-public-certificate
  configuration:
    apiAddress: https://bao.example.com
  gateway:
    enabled: true
    hostname: bao.example.com
    gatewayRef: {name: edge, namespace: gateways}
    tlsPassthrough: true
