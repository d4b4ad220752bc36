# Bare values with anchors, a cloud seal, TLS, templates in the HCL and in the placement.
x-pool: &pool {example.com/pool: platform}
global:
  tlsDisable: false
  imagePullSecrets: [{name: mirror}]
injector: {enabled: false}
fullnameOverride: keep
server:
  image: {registry: registry.example.com, tag: v2.5.4}
  logLevel: ERROR
  resources:
    requests: &small {cpu: 0.5, memory: 512Mi}
    limits: {<<: *small, cpu: 2}
  nodeSelector: *pool
  tolerations: |
    - {key: example.com/pool, operator: Exists}
  topologySpreadConstraints: |
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels:
          app.kubernetes.io/name: {{ template "openbao.name" . }}
  serviceAccount:
    annotations: {eks.amazonaws.com/role-arn: "arn:aws:iam::123456789012:role/keep"}
  extraEnvironmentVars:
    BAO_CACERT: /certs/ca.crt
    AWS_REGION: eu-west-1
    GOMEMLIMIT: 400MiB
    SSL_CERT_FILE: /roots/bundle.pem
    QUEUE_SETTINGS: /queue/settings.json
  volumes:
  - {name: certs, secret: {secretName: keep-certificate}}
  - {name: roots, configMap: {name: company-roots}}
  - {name: queue, configMap: {name: queue, defaultMode: 0440}}
  volumeMounts:
  - {name: certs, mountPath: /certs}
  - {name: roots, mountPath: /roots/}
  - {name: queue, mountPath: /queue}
  auditStorage: {enabled: yes, size: 2Gi}
  dataStorage: {size: 20Gi, storageClass: fast}
  networkPolicy:
    enabled: true
    ingress:
    - from: [{namespaceSelector: {}}]
      ports: [{port: 8200}]
  ingress:
    enabled: true
    ingressClassName: nginx
    annotations:
      nginx.ingress.kubernetes.io/auth-signin: https://login.example.com/start?rd=$request_uri
    hosts: [{host: bao.example.com}]
    tls: [{hosts: [bao.example.com], secretName: edge}]
  ha:
    enabled: true
    replicas: 5
    apiAddr: https://bao.example.com/
    raft:
      enabled: true
      config: |
        ui = true
        default_lease_ttl = "1h"
        listener "tcp" {
          address = "[::]:8200"
          tls_cert_file = "/certs/tls.crt"
          tls_key_file  = "/certs/tls.key"
          tls_min_version = "tls13"
          x_forwarded_for_authorized_addrs = "10.0.0.0/8, 192.0.2.0/24"
          custom_response_headers {
            "default" = { "Strict-Transport-Security" = ["max-age=600", "includeSubDomains"] }
          }
          telemetry { unauthenticated_metrics_access = "true" }
        }
        listener "tcp" {
          address = "127.0.0.1:8300"
          tls_disable = true
        }
        storage "raft" {
          path = "{{ .Values.server.dataStorage.mountPath }}"
          trailing_logs = "20000"
          {{- range $i := until (int .Values.server.ha.replicas) }}
          retry_join { leader_api_addr = "https://keep-{{ $i }}.keep-internal:8200" }
          {{- end }}
        }
        seal "awskms" { kms_key_id = "alias/{{ include "openbao.fullname" . }}" }
        audit "file" "disk" { options { file_path = "/openbao/audit/audit.log" } }
        user_lockout "userpass" { lockout_threshold = "10" }
        telemetry { prefix_filter = ["-vault.route"] }
        service_registration "kubernetes" {}
serverTelemetry:
  serviceMonitor: {enabled: true, interval: 1m}
