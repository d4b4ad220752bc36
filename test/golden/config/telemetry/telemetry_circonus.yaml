apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  telemetry:
    circonusAPIKey: key
    circonusAPIApp: app
    circonusAPIURL: http://127.0.0.1:9/v2
    circonusSubmissionInterval: 10s
    circonusCheckID: "1"
    circonusCheckForceMetricActivation: "true"
    circonusCheckInstanceID: "${HOSTNAME}"
    circonusCheckSearchTag: "service:bao"
    circonusCheckDisplayName: Demo
    circonusCheckTags: "a:b"
    circonusBrokerID: "2"
    circonusBrokerSelectTag: "x:y"
