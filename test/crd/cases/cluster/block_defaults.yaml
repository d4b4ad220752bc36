# Blocks that are given empty get the defaults of their fields.
# expect: accepted
# returns: spec.configuration.ui=true
# returns: spec.configuration.logLevel=info
# returns: spec.configuration.raft.autopilot.cleanupDeadServers=true
# returns: spec.configuration.raft.autopilot.deadServerLastContactThreshold=5m
# returns: spec.initContainer.enabled=true
# returns: spec.network.dnsNamespace=kube-system
# returns: spec.upgrade.strategy=RollingUpdate
# returns: spec.upgrade.podUpdate=InPlaceIfPossible
# returns: spec.upgrade.blueGreen.autoPromote=true
# returns: spec.upgrade.blueGreen.maxJobFailures=5
# returns: spec.upgrade.blueGreen.autoRollback.onValidationFailure=true
# returns: spec.upgrade.blueGreen.verification.prePromotionHook.timeoutSeconds=300
# returns: spec.selfInit.enabled=false
# returns: spec.unseal.type=static
# returns: spec.observability.metrics.enabled=false
# returns: spec.observability.metrics.scrapeProfile=Active
# returns: spec.observability.metrics.serviceMonitor.interval=30s
# returns: spec.observability.metrics.metricsOnlyListener.port=8202
# returns: spec.ingress.pathType=Prefix
# returns: spec.ingress.readinessMode=LoadBalancerPublished
# returns: spec.backup.target.provider=s3
# returns: spec.backup.target.region=us-east-1
# returns: spec.backup.target.partSize=10485760
# returns: spec.backup.target.concurrency=3
# returns: spec.auditFileStorage.mountPath=/openbao/audit
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: block-defaults
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  configuration:
    raft:
      autopilot: {}
  initContainer: {}
  network: {}
  upgrade:
    blueGreen:
      verification:
        prePromotionHook:
          image: hook:1
      autoRollback: {}
  selfInit: {}
  unseal: {}
  observability:
    metrics:
      serviceMonitor: {}
      metricsOnlyListener: {}
  ingress:
    host: bao.example.com
  backup:
    schedule: 0 3 * * *
    target:
      endpoint: https://s3.eu-central-1.amazonaws.com
      bucket: snapshots
  auditFileStorage:
    mode: ManagedPVC
    size: 1Gi
