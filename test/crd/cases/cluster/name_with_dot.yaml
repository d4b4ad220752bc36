# Names with dots would make Service names that Kubernetes refuses later.
# expect: refused
# message: metadata.name
# message: hold no dots, because Services are named after it
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: bao.prod
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
