# Older servers do not know the setting.
# expect: refused
# message: spec.configuration
# message: needs version 2.7.0 or newer; upgrade first
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: key-exchange-on-old-server
spec:
  version: 2.6.2
  profile: Development
  replicas: 3
  storage:
    size: 10Gi
  tls:
    enabled: true
  configuration:
    listener:
      tlsKeyExchangePreferences:
      - X25519
