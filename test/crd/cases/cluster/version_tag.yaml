# A tag that moves is not a version.
# expect: refused
# message: spec.version
# message: must be a full version of three numbers, for example 2.7.2
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: version-tag
spec:
  version: latest
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
