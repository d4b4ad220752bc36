# The newest version must not be older than the oldest.
# expect: refused
# message: spec.configuration.listener.tlsMaxVersion
# message: must not be older than tlsMinVersion
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: tls-versions-crossed
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  configuration:
    listener:
      tlsMinVersion: tls13
      tlsMaxVersion: tls12
