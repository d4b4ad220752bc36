# A digest has its form.
# expect: refused
# message: spec.source.expectedDigest
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-digest
spec:
  cluster: bao
  source:
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    key: prod/team/bao/a.snap
    expectedDigest: sha256:abc
