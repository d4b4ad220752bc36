# Status with all that the operator notes is stored, cleared parts as null.
# expect: accepted
# subresource: status
# returns: status.release.raftTimings=Fast
# returns: status.operationLock=null
# returns: status.workload.selfInit.attempts=2
# returns: status.workload.autopilotHash=cd
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: status-written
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
  name: status-written
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
status:
  phase: Recovering
  observedGeneration: 1
  release:
    version: 2.7.2
    image: openbao:2.7.2
    raftTimings: Fast
  operationLock: null
  upgrade: null
  workload:
    initialization:
      startedAt: '2026-01-15T10:00:00Z'
    selfInit:
      failedHash: ab
      attempts: 2
      at: '2026-01-15T10:00:00Z'
      message: m
      applied:
        hash: ef
        enabled: true
        oidc: true
        audience: a
    autopilotHash: cd
    lastError: null
  conditions:
  - type: Available
    status: 'True'
    reason: AllReplicasReady
    message: ''
    lastTransitionTime: '2026-01-15T10:00:00Z'
    observedGeneration: 1
