apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: demo, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  storage: {size: 1Gi}
  tls: {enabled: true}
  configuration:
    plugin: {autoRegister: false, downloadBehavior: continue, filePermissions: "0755", fileUID: 100}
  plugins:
  - type: secret
    name: nomad
    image: registry.example.com/openbao/plugin-secrets-nomad
    version: v0.1.4
    binaryName: openbao-plugin-secrets-nomad
    sha256sum: 9fdd8be7947e4a4caf7cce4f0e02695081b6c85178aa912df5d37be97363144c
    args: [--log-level, info]
    env: ["A=b", "C=d e"]
