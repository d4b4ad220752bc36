apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  unseal:
    type: awskms
    awskms: {region: eu-central-1, kmsKeyID: alias/openbao}
    credentialsSecretRef: {name: aws}
  plugins:
  - type: kms
    name: awskms
    image: ghcr.io/openbao/openbao-plugin-kms-aws
    version: v0.1.1
    binaryName: openbao-plugin-kms-aws
    sha256sum: 9fdd8be7947e4a4caf7cce4f0e02695081b6c85178aa912df5d37be97363144c
---
sealCredentials: [AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY]
