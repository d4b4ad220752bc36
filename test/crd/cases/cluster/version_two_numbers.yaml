# Two numbers are not a version.
# expect: refused
# message: spec.version
# message: must be a full version of three numbers
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: version-two-numbers
spec:
  version: '2.7'
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
