# A restore runs once.
# expect: refused
# message: spec
# message: a restore runs once and cannot be changed; delete it and create another one
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-changed
spec:
  cluster: bao
  source:
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    key: prod/team/bao/a.snap
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-changed
spec:
  cluster: bao
  source:
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    key: prod/team/bao/a.snap
  force: true
