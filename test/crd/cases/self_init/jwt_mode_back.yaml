# There is no way back from a token of its own.
# expect: refused
# message: spec.controllerJWTMode
# message: cannot go back from Target
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: jwt-mode-back
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  controllerJWTMode: Target
  selfInit:
    enabled: true
    oidc:
      enabled: true
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: jwt-mode-back
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  controllerJWTMode: Shared
  selfInit:
    enabled: true
    oidc:
      enabled: true
