apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  telemetry:
    disableHostname: true
    statsiteAddress: 127.0.0.1:8125
    statsdAddress: 127.0.0.1:8125
    dogStatsdAddress: 127.0.0.1:8125
    dogStatsdTags: ["team:a", "tier:\"one\""]
