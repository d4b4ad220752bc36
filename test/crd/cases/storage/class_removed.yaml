# The class can be taken away.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: class-removed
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
  name: class-removed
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
  name: class-removed
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
