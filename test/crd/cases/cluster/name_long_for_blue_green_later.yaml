# The same when the strategy is chosen later.
# expect: refused
# message: spec.upgrade.strategy
# message: at most 35 characters
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: cccccccccccccccccccccccccccccccccccc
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
  name: cccccccccccccccccccccccccccccccccccc
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  upgrade:
    strategy: BlueGreen
