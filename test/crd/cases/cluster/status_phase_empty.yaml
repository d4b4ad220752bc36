# The empty phase is not a phase.
# expect: refused
# subresource: status
# message: status.phase: Unsupported value: ""
# message: "Recovering"
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: status-phase-empty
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
  name: status-phase-empty
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
status:
  phase: ''
