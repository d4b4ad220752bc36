# The two field sets of kmip do not mix.
# expect: refused
# message: spec.unseal.kmip.endpoint
# message: set endpoint or its older form address
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: kmip-both-spellings
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  unseal:
    type: kmip
    kmip:
      address: a:1
      endpoint: a:1
      kmsKeyID: k
      clientCert: c
      clientKey: k
