apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  unseal:
    type: ocikms
    ocikms:
      keyID: ocid1.key.oc1.iad.example
      cryptoEndpoint: https://example-crypto.kms.us-ashburn-1.oraclecloud.com
      managementEndpoint: https://example-management.kms.us-ashburn-1.oraclecloud.com
      authTypeAPIKey: true
    credentialsSecretRef: {name: oci}
  plugins:
  - type: kms
    name: ocikms
    image: ghcr.io/openbao/openbao-plugin-kms-oci
    version: v0.1.1
    binaryName: openbao-plugin-kms-oci
    sha256sum: 9fdd8be7947e4a4caf7cce4f0e02695081b6c85178aa912df5d37be97363144c
---
sealCredentials: [config, key.pem]
