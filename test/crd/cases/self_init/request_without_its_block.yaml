# Mounts are described by their block.
# expect: refused
# message: spec.selfInit.requests[0].authMethod
# message: paths under sys/auth/ need authMethod
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: request-without-its-block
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
      data:
        k: v
