apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.6.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  unseal:
    type: gcpckms
    gcpCloudKMS: {project: demo-1, region: europe-west1, keyRing: openbao, cryptoKey: unseal}
    credentialsSecretRef: {name: google}
---
sealCredentials: [credentials.json]
