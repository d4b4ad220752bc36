# A cache for certificates that nobody asks for.
# expect: refused
# message: spec.tls.acme
# message: acme.sharedCache needs mode ACME
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: acme-cache-with-other-mode
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
    acme:
      directoryURL: https://a
      sharedCache:
        mode: ExistingPVC
        existingClaimName: c
