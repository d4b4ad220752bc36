# The two patterns belong together.
# expect: refused
# message: spec.operatorImageVerification.issuerRegExp
# message: set both or none
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: verification-half-pattern
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  operatorImageVerification:
    enabled: true
    publicKey: k
    issuerRegExp: x
