# A check needs to know whose signature counts.
# expect: refused
# message: spec.imageVerification
# message: needs publicKey, or issuer and subject
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: verification-without-key
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  imageVerification:
    enabled: true
