# Calls are told apart by their names.
# expect: refused
# message: spec.selfInit.requests[1]: Duplicate value: {"name":"a"}
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: request-names-twice
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  selfInit:
    enabled: true
    requests:
    - name: a
      operation: update
      path: secret/a
      data:
        k: v
    - name: a
      operation: update
      path: secret/a
      data:
        k: v
