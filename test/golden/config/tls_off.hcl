ui           = true
cluster_name = "demo"
api_addr     = "http://$${HOSTNAME}.demo.team.svc:8200"
cluster_addr = "https://$${HOSTNAME}.demo.team.svc:8201"
listener "tcp" {
  address              = "[::]:8200"
  cluster_address      = "[::]:8201"
  tls_disable          = 1
  max_request_duration = "90s"
  http_read_timeout    = "3600s"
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
    auto_join        = "provider=k8s namespace=team label_selector=\"openbao.org/cluster=demo\""
    auto_join_scheme = "http"
  }
}
disable_standby_reads = true
