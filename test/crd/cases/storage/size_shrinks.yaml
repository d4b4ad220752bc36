# A size that no volume has reached can be taken back; the operator says so where volumes are larger.
# expect: accepted
# returns: spec.storage.size=10000Mi
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: size-shrinks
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
  name: size-shrinks
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10000Mi
  tls:
    enabled: true
