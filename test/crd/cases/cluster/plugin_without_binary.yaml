# A plugin is somewhere.
# expect: refused
# message: spec.plugins
# message: needs image or command
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: plugin-without-binary
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  plugins:
  - type: secret
    name: x
