ui           = true
cluster_name = "demo"
api_addr     = "https://bao.example.com"
cluster_addr = "https://$${HOSTNAME}.demo.team.svc:8201"
listener "tcp" {
  address                  = "[::]:8200"
  cluster_address          = "[::]:8201"
  max_request_duration     = "2m"
  http_read_timeout        = "3600s"
  max_request_size         = 67108864
  max_request_json_memory  = 67108864
  max_request_json_strings = 5000
  custom_response_headers = {
    default = {
      Strict-Transport-Security = ["max-age=63072000"]
    }
  }
  x_forwarded_for_authorized_addrs   = ["10.0.0.0/8"]
  x_forwarded_for_hop_skips          = 1
  x_forwarded_for_reject_not_present = false
  tls_cert_file                      = "/etc/bao/tls/tls.crt"
  tls_key_file                       = "/etc/bao/tls/tls.key"
  tls_client_ca_file                 = "/etc/bao/tls/ca.crt"
}
listener "tcp" {
  address                  = "[::]:8300"
  max_request_duration     = "2m"
  http_read_timeout        = "3600s"
  max_request_size         = 67108864
  max_request_json_memory  = 67108864
  max_request_json_strings = 5000
  custom_response_headers = {
    default = {
      Strict-Transport-Security = ["max-age=63072000"]
    }
  }
  x_forwarded_for_authorized_addrs   = ["10.0.0.0/8"]
  x_forwarded_for_hop_skips          = 1
  x_forwarded_for_reject_not_present = true
  tls_disable                        = 1
}
listener "tcp" {
  address                  = "127.0.0.1:8400"
  max_request_duration     = "2m"
  http_read_timeout        = "3600s"
  max_request_size         = 67108864
  max_request_json_memory  = 67108864
  max_request_json_strings = 5000
  custom_response_headers = {
    default = {
      Strict-Transport-Security = ["max-age=63072000"]
    }
  }
  tls_cert_file                            = "/etc/bao/tls/tls.crt"
  tls_key_file                             = "/etc/bao/tls/tls.key"
  tls_client_ca_file                       = "/etc/bao/tls/ca.crt"
  disable_unauthed_generate_root_endpoints = false
}
seal "static" {
  current_key    = "file:///etc/bao/unseal/key"
  current_key_id = "operator-generated-v1"
}
storage "raft" {
  path                         = "/bao/data"
  node_id                      = "$${HOSTNAME}"
  performance_multiplier       = 1
  snapshot_threshold           = 16384
  snapshot_interval            = "60s"
  trailing_logs                = 50000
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
log_requests_level    = "debug"
user_lockout "all" {
  lockout_threshold     = 10
  lockout_duration      = "5m"
  lockout_counter_reset = "10m"
}
user_lockout "approle" {
  disable_lockout = true
}
telemetry {
  prefix_filter  = ["-vault.route"]
  filter_default = true
}
