# The class can be set later.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: class-set-later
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
  name: class-set-later
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
status:
  initialized: true
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: class-set-later
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
    storageClassName: b
  tls:
    enabled: true
