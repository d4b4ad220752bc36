# A size in an unknown unit.
# expect: refused
# message: spec.storage.size
# message: must be a Kubernetes quantity greater than zero, for example 10Gi
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: size-unit
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10GB
  tls:
    enabled: true
