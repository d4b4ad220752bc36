ui               = true
cluster_name     = "demo"
api_addr         = "https://$${HOSTNAME}.demo.team.svc:8200"
cluster_addr     = "https://$${HOSTNAME}.demo.team.svc:8201"
plugin_directory = "/openbao/plugins"
listener "tcp" {
  address              = "[::]:8200"
  cluster_address      = "[::]:8201"
  max_request_duration = "90s"
  http_read_timeout    = "3600s"
  tls_cert_file        = "/etc/bao/tls/tls.crt"
  tls_key_file         = "/etc/bao/tls/tls.key"
  tls_client_ca_file   = "/etc/bao/tls/ca.crt"
}
seal "static" {
  current_key    = "file:///etc/bao/unseal/key"
  current_key_id = "operator-generated-v1"
}
storage "raft" {
  path                         = "/bao/data"
  node_id                      = "$${HOSTNAME}"
  performance_multiplier       = 1
  autopilot_reconcile_interval = "1s"
  autopilot_update_interval    = "500ms"
  retry_join {
    auto_join               = "provider=k8s namespace=team label_selector=\"openbao.org/cluster=demo\""
    leader_tls_servername   = "openbao-cluster-demo.local"
    leader_ca_cert_file     = "/etc/bao/tls/ca.crt"
    leader_client_cert_file = "/etc/bao/tls/tls.crt"
    leader_client_key_file  = "/etc/bao/tls/tls.key"
  }
}
disable_standby_reads = true
plugin_auto_download  = false
plugin_auto_register  = true
plugin "secret" "nomad" {
  command     = "secret-nomad-v0.1.4"
  version     = "v0.1.4"
  binary_name = "openbao-plugin-secrets-nomad"
  sha256sum   = "9fdd8be7947e4a4caf7cce4f0e02695081b6c85178aa912df5d37be97363144c"
}
