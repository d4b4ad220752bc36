# A volume of nothing.
# expect: refused
# message: spec.storage.size
# message: greater than zero
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: size-zero
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: '0'
  tls:
    enabled: true
