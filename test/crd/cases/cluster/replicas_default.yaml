# replicas is filled in when it is absent.
# expect: accepted
# returns: spec.replicas=3
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: replicas-default
spec:
  version: 2.7.2
  profile: Development
  storage:
    size: 10Gi
  tls:
    enabled: true
