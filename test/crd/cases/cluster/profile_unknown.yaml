# An unknown word lists the known ones.
# expect: refused
# message: spec.profile: Unsupported value: "Production"
# message: "Hardened", "Development"
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: profile-unknown
spec:
  version: 2.7.2
  profile: Production
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
