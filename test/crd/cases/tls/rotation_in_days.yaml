# Go durations have no days.
# expect: refused
# message: spec.tls.rotationPeriod
# message: units h, m or s, for example 720h
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: rotation-in-days
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
    rotationPeriod: 30d
