# An Ingress that is on needs its host.
# expect: refused
# message: spec.ingress.host
# message: host is needed while the Ingress is enabled
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: ingress-without-host
spec:
  version: 2.7.2
  profile: Development
  storage:
    size: 10Gi
  tls:
    enabled: true
  ingress:
    enabled: true
