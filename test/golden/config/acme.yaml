apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: vault
  namespace: secrets
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage: {size: 10Gi}
  tls:
    enabled: true
    mode: ACME
    acme:
      directoryURL: https://acme.example.com/directory
      domains: [vault.example.com, secrets.example.com]
      email: security@example.com
      caSecretRef: {name: company-ca}
  configuration:
    listener: {tlsMinVersion: tls13, proxyProtocolBehavior: use_always}
