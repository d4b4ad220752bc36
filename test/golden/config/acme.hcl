ui           = true
cluster_name = "vault"
api_addr     = "https://$${HOSTNAME}.vault.secrets.svc:8200"
cluster_addr = "https://$${HOSTNAME}.vault.secrets.svc:8201"
listener "tcp" {
  address                         = "[::]:8200"
  cluster_address                 = "[::]:8201"
  max_request_duration            = "90s"
  http_read_timeout               = "3600s"
  proxy_protocol_behavior         = "allow_authorized"
  proxy_protocol_authorized_addrs = ["0.0.0.0/0", "::/0"]
  tls_cert_file                   = "/etc/bao/tls/tls.crt"
  tls_key_file                    = "/etc/bao/tls/tls.key"
  tls_client_ca_file              = "/etc/bao/tls/ca.crt"
  tls_min_version                 = "tls13"
}
listener "tcp" {
  address                         = "[::]:8203"
  max_request_duration            = "90s"
  http_read_timeout               = "3600s"
  proxy_protocol_behavior         = "allow_authorized"
  proxy_protocol_authorized_addrs = ["0.0.0.0/0", "::/0"]
  tls_min_version                 = "tls13"
  tls_acme_ca_directory           = "https://acme.example.com/directory"
  tls_acme_domains                = ["vault.example.com", "secrets.example.com"]
  tls_acme_email                  = "security@example.com"
  tls_acme_cache_path             = "/bao/data/acme"
  tls_acme_disable_http_challenge = true
  tls_acme_ca_root                = "/etc/bao/acme-ca/ca.crt"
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
    auto_join               = "provider=k8s namespace=secrets label_selector=\"openbao.org/cluster=vault\""
    leader_tls_servername   = "openbao-cluster-vault.local"
    leader_ca_cert_file     = "/etc/bao/tls/ca.crt"
    leader_client_cert_file = "/etc/bao/tls/tls.crt"
    leader_client_key_file  = "/etc/bao/tls/tls.key"
  }
}
disable_standby_reads = true
