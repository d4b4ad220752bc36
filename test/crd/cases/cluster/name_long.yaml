# Names of 60 characters would make labels that Kubernetes refuses later.
# expect: refused
# message: metadata.name
# message: may have at most 52 characters
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
