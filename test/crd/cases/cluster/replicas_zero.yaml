# A cluster has at least one server.
# expect: refused
# message: spec.replicas
# message: should be greater than or equal to 1
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: replicas-zero
spec:
  version: 2.7.2
  profile: Development
  replicas: 0
  storage:
    size: 10Gi
  tls:
    enabled: true
