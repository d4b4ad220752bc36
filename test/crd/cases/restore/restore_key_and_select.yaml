# A snapshot is named by its key or chosen by time, not both.
# expect: refused
# message: needs either key or select
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore-key-and-select
spec:
  cluster: bao
  source:
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    key: prod/team/bao/a.snap
    select: {cluster: bao}
