# Pods cannot do without the init container.
# expect: refused
# message: spec.initContainer.enabled
# message: cannot be false
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: init-container-off
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  initContainer:
    enabled: false
