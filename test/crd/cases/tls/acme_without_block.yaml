# Mode ACME needs to know whom to ask.
# expect: refused
# message: spec.tls.acme
# message: mode ACME needs acme with at least directoryURL
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: acme-without-block
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
    mode: ACME
