path "sys/health" { capabilities = ["read"] }
path "sys/metrics" { capabilities = ["read"] }
path "sys/step-down" { capabilities = ["sudo", "update"] }
path "sys/storage/raft/autopilot/configuration" { capabilities = ["read", "update"] }
path "sys/storage/raft/autopilot/state" { capabilities = ["read"] }
path "sys/storage/raft/configuration" { capabilities = ["read"] }
path "sys/storage/raft/remove-peer" { capabilities = ["update"] }
path "sys/storage/raft/promote" { capabilities = ["update"] }
path "sys/storage/raft/demote" { capabilities = ["update"] }
path "auth/jwt-operator/config" { capabilities = ["read", "update"] }
path "auth/jwt-operator/role/*" { capabilities = ["read", "update"] allowed_parameters = { "role_type" = ["jwt"], "user_claim" = ["sub"], "bound_audiences" = [], "bound_subject" = [], "bound_claims" = [] } }
path "auth/jwt-operator-discovery/role/openbao-operator" { capabilities = ["read", "update"] allowed_parameters = { "role_type" = ["jwt"], "user_claim" = ["sub"], "bound_audiences" = [], "bound_subject" = [], "bound_claims" = [] } }
path "sys/policies/acl/openbao-operator-backup" { capabilities = ["read"] }
path "sys/version-history" { capabilities = ["list"] }
path "sys/plugins/catalog" { capabilities = ["read"] }
path "sys/namespaces" { capabilities = ["scan"] }
path "sys/mounts" { capabilities = ["read"] }
path "+/sys/mounts" { capabilities = ["read"] }
path "+/+/sys/mounts" { capabilities = ["read"] }
path "+/+/+/sys/mounts" { capabilities = ["read"] }
path "sys/auth" { capabilities = ["read"] }
path "+/sys/auth" { capabilities = ["read"] }
path "+/+/sys/auth" { capabilities = ["read"] }
path "+/+/+/sys/auth" { capabilities = ["read"] }
path "auth/+/config" { capabilities = ["read"] }