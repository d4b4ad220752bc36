# Rights would stay behind in the old namespace.
# expect: refused
# message: spec.targetNamespace
# message: cannot be changed
# message: delete this tenant and create another one
apiVersion: openbao.org/v1alpha1
kind: OpenBaoTenant
metadata:
  name: tenant-moves
spec:
  targetNamespace: a
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoTenant
metadata:
  name: tenant-moves
spec:
  targetNamespace: b
