apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.6.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  telemetry: {prefixFilter: [-vault.route], filterDefault: true}
  configuration:
    apiAddress: https://bao.example.com
    logRequestsLevel: debug
    userLockout:
    - {type: all, threshold: 10, duration: 5m, counterReset: 10m}
    - {type: approle, disabled: true}
    raft: {snapshotThreshold: 16384, snapshotInterval: 60s, trailingLogs: 50000}
    listener:
      maxRequestSize: 67108864
      maxRequestDuration: 2m
      maxRequestJSONMemory: 67108864
      maxRequestJSONStrings: 5000
      responseHeaders: {Strict-Transport-Security: max-age=63072000}
      xForwardedFor: {authorizedAddrs: [10.0.0.0/8], hopSkips: 1, rejectNotPresent: true}
    extraListeners:
    - {name: router, port: 8300, tls: {disabled: true}, from: [{podSelector: {}}]}
    - {name: rescue, port: 8400, loopback: true, allowGenerateRoot: true}
