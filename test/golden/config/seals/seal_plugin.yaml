apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  unseal:
    type: kms
    kms:
      pluginName: fortress
      config: {region: north, key_id: k-1, endpoint: "https://fortress.example.com"}
  plugins:
  - type: kms
    name: fortress
    image: ghcr.io/openbao/openbao-plugin-kms-fortress
    version: v1.0.0
    binaryName: openbao-plugin-kms-fortress
    sha256sum: 9fdd8be7947e4a4caf7cce4f0e02695081b6c85178aa912df5d37be97363144c
---
sealCredentials: []
