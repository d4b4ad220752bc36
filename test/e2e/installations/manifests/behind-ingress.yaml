# No TLS behind an Ingress that serves the controller's wildcard certificate, with the clients' addresses in the audit log.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: foyer, namespace: foyer}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  storage: {size: 5Gi}
  tls: {enabled: false}
  ingress:
    enabled: true
    host: bao.example.com
    className: internal
    certificate: ControllerDefault
  configuration:
    listener:
      xForwardedFor:
        authorizedAddrs: [10.0.0.0/8]
        rejectNotPresent: false
  network:
    trustedIngressPeers:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}
