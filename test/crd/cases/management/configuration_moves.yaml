# Its status says what to delete, and that is about one cluster.
# expect: refused
# message: spec.cluster
# message: create another OpenBaoConfiguration
apiVersion: openbao.org/v1alpha1
kind: OpenBaoConfiguration
metadata:
  name: configuration-moves
spec:
  cluster: a
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoConfiguration
metadata:
  name: configuration-moves
spec:
  cluster: b
