# Only checks that a person may answer for can be left out: never the one on downgrades.
# expect: refused
# message: spec.upgrade.skipChecks[1]: Unsupported value: "NoDowngrade"
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: skip-check-unknown
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  upgrade:
    skipChecks: [MountsSupported, NoDowngrade]
