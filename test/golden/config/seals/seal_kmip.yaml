apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  unseal:
    type: kmip
    kmip:
      endpoint: kmip.example.com:5696
      kmsKeyID: "42"
      clientCert: /etc/bao/seal-creds/tls.crt
      clientKey: /etc/bao/seal-creds/tls.key
      caCert: /etc/bao/seal-creds/ca.crt
      timeout: 5
    credentialsSecretRef: {name: kmip}
---
sealCredentials: [ca.crt, tls.crt, tls.key]
