apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  unseal:
    type: azurekeyvault
    azureKeyVault:
      vaultName: openbao-vault
      keyName: unseal
      tenantID: 00000000-0000-0000-0000-000000000001
      authMethod: workload_identity
      workloadIdentity: {clientID: 00000000-0000-0000-0000-000000000002}
  plugins:
  - type: kms
    name: azurekeyvault
    image: ghcr.io/openbao/openbao-plugin-kms-azure
    version: v0.1.0
    binaryName: openbao-plugin-kms-azure
    sha256sum: 9fdd8be7947e4a4caf7cce4f0e02695081b6c85178aa912df5d37be97363144c
---
sealCredentials: []
