# Volumes of read replicas cannot shrink either.
# expect: refused
# message: spec.readReplicas.storage.size
# message: volumes cannot shrink
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: read-replica-volume-shrinks
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  readReplicas:
    replicas: 1
    storage:
      size: 2Gi
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: read-replica-volume-shrinks
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  readReplicas:
    replicas: 1
    storage:
      size: 1Gi
