apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  unseal:
    type: pkcs11
    pkcs11:
      lib: /usr/lib/softhsm/libsofthsm2.so
      tokenLabel: openbao
      keyLabel: unseal
      mechanism: CKM_AES_GCM
      generateKey: true
      runtime:
        libraryPath: /usr/lib/vendor
        env: [{name: HSM_USER, secretKey: user}]
        fileEnv: [{name: SOFTHSM2_CONF, secretKey: softhsm2.conf}]
    credentialsSecretRef: {name: hsm}
  plugins:
  - type: kms
    name: pkcs11
    image: ghcr.io/openbao/openbao-plugin-kms-pkcs11
    version: v0.2.1
    binaryName: openbao-plugin-kms-pkcs11
    sha256sum: 9fdd8be7947e4a4caf7cce4f0e02695081b6c85178aa912df5d37be97363144c
---
sealCredentials: [BAO_HSM_PIN, softhsm2.conf, user]
