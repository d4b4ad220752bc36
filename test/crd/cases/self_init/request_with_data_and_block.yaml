# A request has its block or a body of free form.
# expect: refused
# message: spec.selfInit.requests[0].data
# message: data is not sent
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: request-with-data-and-block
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
      path: sys/auth/userpass
      authMethod:
        type: userpass
      data:
        k: v
