# A volume may grow, in another unit too.
# expect: accepted
# returns: spec.storage.size=0.02Ti
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: size-grows
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: size-grows
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 0.02Ti
  tls:
    enabled: true
