# External Secrets signs in with Kubernetes auth, so the servers must be allowed to review tokens.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: larder, namespace: larder}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  storage: {size: 5Gi}
  tls: {enabled: true}
  serviceAccount:
    tokenReview: true
  network:
    trustedIngressPeers:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: external-secrets}}
