# A restore of an existing cluster.
# expect: accepted
# returns: spec.force=false
# returns: spec.source.target.region=us-east-1
# returns: status.phase=Pending
apiVersion: openbao.org/v1alpha1
kind: OpenBaoRestore
metadata:
  name: restore
spec:
  cluster: bao
  source:
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
    key: prod/team/bao/a.snap
