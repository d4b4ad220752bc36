# A token for one cluster needs the roles of that cluster.
# expect: refused
# message: spec.controllerJWTMode
# message: Target needs selfInit.enabled: true and selfInit.oidc.enabled: true
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: jwt-mode-without-oidc
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  controllerJWTMode: Target
