# The class of existing volumes cannot change.
# expect: refused
# message: spec.storage.storageClassName
# message: once the cluster is initialized
# message: create a new cluster and restore a backup into it
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: class-changes
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
    storageClassName: a
  tls:
    enabled: true
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: class-changes
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
    storageClassName: a
  tls:
    enabled: true
status:
  initialized: true
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: class-changes
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
    storageClassName: b
  tls:
    enabled: true
