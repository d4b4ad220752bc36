# The newer field set names the key.
# expect: refused
# message: spec.unseal.kmip.endpoint
# message: endpoint needs kmsKeyID, clientCert and clientKey
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: kmip-without-key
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
      endpoint: a:1
