# Five fields make a cluster; the rest has defaults.
# expect: accepted
# returns: spec.tls.mode=OperatorManaged
# returns: spec.tls.rotationPeriod=720h
# returns: spec.replicas=3
# returns: spec.initContainer=absent
# returns: spec.upgrade=absent
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: minimal
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
