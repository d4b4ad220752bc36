# A word where a number belongs.
# expect: refused
# message: spec.replicas
# message: must be of type integer
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: type-text-for-number
spec:
  version: 2.7.2
  profile: Development
  replicas: many
  storage: {size: 10Gi}
  tls:
    enabled: true
