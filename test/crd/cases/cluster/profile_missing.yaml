# Nobody gets a security posture by accident.
# expect: refused
# message: spec.profile: Required value
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: profile-missing
spec:
  version: 2.7.2
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
