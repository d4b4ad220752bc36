# A company image with plugins in a directory of its own, a tuning variable, a file for a plugin and labelled volumes.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: forge, namespace: forge}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  image: registry.example.com/platform/openbao:2.6.2
  storage:
    size: 20Gi
    metadata:
      labels: {example.com/grow-together: forge}
  tls: {enabled: true}
  configuration:
    plugin:
      directory: /opt/plugins
  plugins:
  - type: secret
    name: queue
    command: queue-plugin
    version: v1.0.0
    binaryName: queue-plugin
    sha256sum: "0000000000000000000000000000000000000000000000000000000000000000"
  env:
  - {name: GOMEMLIMIT, value: 900MiB}
  - {name: QUEUE_SETTINGS, value: /mnt/queue/settings.json}
  volumes:
  - name: queue
    configMap: {name: queue-settings}
