# Post-quantum groups exist in TLS 1.3 only.
# expect: refused
# message: spec.configuration.listener.tlsKeyExchangePreferences
# message: needs tlsMinVersion tls13
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: key-exchange-without-tls13
spec:
  version: 2.7.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  configuration:
    listener:
      tlsKeyExchangePreferences:
      - X25519MLKEM768
