# Both spellings of one thing.
# expect: refused
# message: spec.tls.acme.domain
# message: set domain or domains, not both
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: acme-domain-and-domains
spec:
  version: 2.7.2
  profile: Development
  replicas: 1
  storage:
    size: 10Gi
  tls:
    enabled: true
    mode: ACME
    acme:
      directoryURL: https://acme.example.com/d
      domain: a.example.com
      domains:
      - b.example.com
