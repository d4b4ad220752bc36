# A claim that is created needs a size.
# expect: refused
# message: spec.tls.acme.sharedCache.size
# message: mode ManagedPVC needs size, for example 1Gi
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: acme-cache-without-size
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
    mode: ACME
    acme:
      directoryURL: https://acme.example.com/d
      sharedCache:
        mode: ManagedPVC
