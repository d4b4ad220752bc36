# Manifests with the older spelling of a field stay valid.
# expect: accepted
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: older-spellings
spec:
  version: 2.4.0
  profile: Development
  replicas: 1
  storage:
    size: 10Gi
  tls:
    enabled: true
    mode: ACME
    acme:
      directoryURL: https://acme.example.com
      domain: bao.example.com
  maintenance:
    restartAt: '1'
  unseal:
    type: kmip
    kmip:
      address: k:5696
      certificate: /c
      key: /k
      tlsServerName: k
      tlsSkipVerify: false
  configuration:
    plugin:
      filePermissions: '0755'
  upgrade:
    tokenSecretRef:
      name: t
  plugins:
  - type: secret
    name: x
    command: x
    version: v1
    binaryName: x
    sha256sum: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
