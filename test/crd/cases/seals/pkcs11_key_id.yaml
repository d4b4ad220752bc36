# A key of an HSM may be named by its id instead of its label.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: pkcs11-key-id
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  unseal:
    type: pkcs11
    pkcs11:
      lib: /l.so
      tokenLabel: t
      keyID: '01'
