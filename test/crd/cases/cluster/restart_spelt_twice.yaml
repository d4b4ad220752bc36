# Both spellings of one thing, with two values.
# expect: refused
# message: spec.maintenance.restartAt
# message: older form of runtime.restartAt; set only one
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: restart-spelt-twice
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  maintenance:
    restartAt: a
  runtime:
    restartAt: b
