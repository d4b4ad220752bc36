# Older servers cannot infer what a plugin is.
# expect: refused
# message: spec.plugins
# message: before version 2.7.0 every plugin needs version, binaryName and sha256sum
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: plugin-incomplete-on-old-server
spec:
  version: 2.6.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  plugins:
  - type: secret
    name: x
    command: x
