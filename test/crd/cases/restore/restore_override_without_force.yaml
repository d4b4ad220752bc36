# Taking a lock away needs a second word.
# expect: refused
# message: spec.overrideOperationLock
# message: needs force: true
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-override-without-force
spec:
  cluster: bao
  source:
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    key: prod/team/bao/a.snap
  overrideOperationLock: true
