# A claim that the operator made may grow.
# expect: accepted
# returns: spec.auditFileStorage.size=2Gi
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: audit-storage-grows
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  auditFileStorage:
    mode: ManagedPVC
    size: 1Gi
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: audit-storage-grows
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  auditFileStorage:
    mode: ManagedPVC
    size: 2Gi
