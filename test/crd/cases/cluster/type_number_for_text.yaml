# YAML reads a version without quotes as a number when it has one dot.
# expect: refused
# message: spec.version
# message: must be of type string
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: type-number-for-text
spec:
  version: 2.7
  profile: Development
  replicas: 3
  storage: {size: 10Gi}
  tls:
    enabled: true
