# Several servers without a shared cache: clients reach the one that leads.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: acme-many-without-cache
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
