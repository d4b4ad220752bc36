# TLS for everybody, and a plain port for a router that ends TLS itself, such as an edge Route on OpenShift.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: hatch, namespace: hatch}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  storage: {size: 5Gi}
  tls: {enabled: true}
  configuration:
    extraListeners:
    - name: router
      port: 8300
      tls: {disabled: true}
      from:
      - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: openshift-ingress}}
