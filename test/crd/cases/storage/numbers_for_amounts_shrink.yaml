# A size in bytes is compared with one in another unit.
# expect: refused
# message: keep the present size or ask for more
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: numbers-shrink
spec:
  version: 2.7.2
  profile: Development
  storage:
    size: 10Gi
  tls:
    enabled: true
  readReplicas:
    replicas: 1
    storage:
      size: 10Gi
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: numbers-shrink
spec:
  version: 2.7.2
  profile: Development
  storage:
    size: 10Gi
  tls:
    enabled: true
  readReplicas:
    replicas: 1
    storage:
      size: 10000000000
