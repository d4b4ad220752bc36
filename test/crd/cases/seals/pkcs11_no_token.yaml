# Nothing says which token of the module has the key.
# expect: refused
# message: spec.unseal.pkcs11.slot
# message: set slot or tokenLabel to name the token
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: pkcs11-no-token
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
      lib: l
      keyLabel: k
