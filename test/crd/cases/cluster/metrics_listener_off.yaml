# Scraping standbys needs the listener.
# expect: refused
# message: spec.observability.metrics.metricsOnlyListener.enabled
# message: AllNodes needs the listener
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: metrics-listener-off
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  observability:
    metrics:
      enabled: true
      scrapeProfile: AllNodes
      metricsOnlyListener:
        enabled: false
