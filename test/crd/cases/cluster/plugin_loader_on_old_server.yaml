# Older servers do not load plugins by themselves.
# expect: refused
# message: spec.configuration
# message: need version 2.5.0 or newer
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: plugin-loader-on-old-server
spec:
  version: 2.4.4
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  configuration:
    plugin:
      autoDownload: true
