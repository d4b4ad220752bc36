# Another class is accepted, because the servers move to new volumes.
# expect: accepted
# returns: spec.storage.storageClassName=b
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
