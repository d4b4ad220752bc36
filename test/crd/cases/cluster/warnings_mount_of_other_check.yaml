# A mount that would be ignored is refused.
# expect: refused
# message: spec.warnings.ignore
# message: only the checks Issuers and CRLs take a mount
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: warnings-mount-of-other-check
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  warnings:
    ignore:
    - {check: Leases, mount: auth/approle}
