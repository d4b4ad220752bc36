# Names are identifiers of the server configuration.
# expect: refused
# message: spec.selfInit.requests[0].name
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: request-name-with-space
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
    - name: a b
      operation: update
      path: secret/a
      data:
        k: v
