# Much that no field says, and much that the operator would refuse.
server:
  image: {repository: hashicorp/vault-enterprise, tag: 1.17.3-ent}
  enterpriseLicense: {secretName: license}
  hostAliases: [{ip: 192.0.2.1, hostnames: [ldap]}]
  replicaz: 3
  extraLabels: {app.kubernetes.io/name: mine, team: core}
  extraEnvironmentVars: {VAULT_DISABLE_CACHE: "true", LD_PRELOAD: "true", TZ: UTC}
  extraContainers:
  - {name: shipper, image: fluent-bit}
  - {name: opener, image: busybox, args: [vault operator unseal]}
  volumes: [{name: node, hostPath: {path: /srv}}]
  volumeMounts: [{name: node, mountPath: /srv}]
  route: {enabled: true}
  ingress:
    enabled: true
    hosts: [{host: a.example.com}, {host: b.example.com}]
  ha:
    enabled: true
    config: |
      listener "tcp" {
        tls_disable = 1
        cors_enabled = true
        max_request_duration = "5s"
      }
      storage "consul" { address = "HOST_IP:8500" }
      service_registration "consul" {}
      telemetry { dogstatsd_addr = "HOST_IP:8125" }
      log_level = "loud"
      ${more}
