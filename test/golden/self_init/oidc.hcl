initialize "operator-bootstrap" {
  request "enable-jwt-auth" {
    operation = "update"
    path      = "sys/auth/jwt-operator"
    data {
      type        = "jwt"
      description = "Auth method for OpenBao Operator"
    }
  }
  request "config-jwt-auth" {
    operation = "update"
    path      = "auth/jwt-operator/config"
    data {
      bound_issuer           = "https://kubernetes.default.svc"
      jwt_validation_pubkeys = ["-----BEGIN PUBLIC KEY-----\nMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEfr16YhI86+o4vyJAZFV4BL4YwBlz\nfp8JlpGBXxvH9D8QVGW+MUyt1CYGtkz8qN6GBAPNVNzXi7PtCwC2YaJj4Q==\n-----END PUBLIC KEY-----\n"]
    }
  }
  request "create-operator-policy" {
    operation = "update"
    path      = "sys/policies/acl/openbao-operator"
    data {
      policy = "path \"sys/health\" { capabilities = [\"read\"] }\npath \"sys/metrics\" { capabilities = [\"read\"] }\npath \"sys/step-down\" { capabilities = [\"sudo\", \"update\"] }\npath \"sys/storage/raft/autopilot/configuration\" { capabilities = [\"read\", \"update\"] }\npath \"sys/storage/raft/autopilot/state\" { capabilities = [\"read\"] }\npath \"sys/storage/raft/configuration\" { capabilities = [\"read\"] }\npath \"sys/storage/raft/remove-peer\" { capabilities = [\"update\"] }\npath \"sys/storage/raft/promote\" { capabilities = [\"update\"] }\npath \"sys/storage/raft/demote\" { capabilities = [\"update\"] }\npath \"auth/jwt-operator/config\" { capabilities = [\"read\", \"update\"] }\npath \"auth/jwt-operator/role/*\" { capabilities = [\"read\", \"update\"] allowed_parameters = { \"role_type\" = [\"jwt\"], \"user_claim\" = [\"sub\"], \"bound_audiences\" = [], \"bound_subject\" = [], \"bound_claims\" = [] } }\npath \"auth/jwt-operator-discovery/role/openbao-operator\" { capabilities = [\"read\", \"update\"] allowed_parameters = { \"role_type\" = [\"jwt\"], \"user_claim\" = [\"sub\"], \"bound_audiences\" = [], \"bound_subject\" = [], \"bound_claims\" = [] } }\npath \"sys/policies/acl/openbao-operator-backup\" { capabilities = [\"read\"] }\npath \"sys/version-history\" { capabilities = [\"list\"] }\npath \"sys/plugins/catalog\" { capabilities = [\"read\"] }\npath \"sys/namespaces\" { capabilities = [\"scan\"] }\npath \"sys/mounts\" { capabilities = [\"read\"] }\npath \"+/sys/mounts\" { capabilities = [\"read\"] }\npath \"+/+/sys/mounts\" { capabilities = [\"read\"] }\npath \"+/+/+/sys/mounts\" { capabilities = [\"read\"] }\npath \"sys/auth\" { capabilities = [\"read\"] }\npath \"+/sys/auth\" { capabilities = [\"read\"] }\npath \"+/+/sys/auth\" { capabilities = [\"read\"] }\npath \"+/+/+/sys/auth\" { capabilities = [\"read\"] }\npath \"auth/+/config\" { capabilities = [\"read\"] }\npath \"+/config/crl\" { capabilities = [\"read\"] }\npath \"+/+/config/crl\" { capabilities = [\"read\"] }\npath \"+/+/+/config/crl\" { capabilities = [\"read\"] }\npath \"+/+/+/+/config/crl\" { capabilities = [\"read\"] }"
    }
  }
  request "create-operator-role" {
    operation = "update"
    path      = "auth/jwt-operator/role/openbao-operator"
    data {
      role_type       = "jwt"
      user_claim      = "sub"
      bound_audiences = ["urn:baokeeper:operator:team:demo"]
      bound_subject   = "system:serviceaccount:openbao-operator-system:openbao-operator-controller"
      token_policies  = ["openbao-operator"]
      policies        = ["openbao-operator"]
      ttl             = "1h"
    }
  }
  request "create-backup-policy" {
    operation = "update"
    path      = "sys/policies/acl/openbao-operator-backup"
    data {
      policy = "path \"sys/storage/raft/snapshot\" { capabilities = [\"read\"] }\npath \"auth/jwt-operator/config\" { capabilities = [\"read\"] }\npath \"auth/jwt-site-*\" { capabilities = [\"read\"] }"
    }
  }
  request "create-backup-jwt-role" {
    operation = "update"
    path      = "auth/jwt-operator/role/openbao-operator-backup"
    data {
      role_type       = "jwt"
      user_claim      = "sub"
      bound_audiences = ["openbao-internal"]
      bound_subject   = "system:serviceaccount:team:demo-backup-serviceaccount"
      token_policies  = ["openbao-operator-backup"]
      policies        = ["openbao-operator-backup"]
      ttl             = "1h"
    }
  }
  request "create-upgrade-policy" {
    operation = "update"
    path      = "sys/policies/acl/openbao-operator-upgrade"
    data {
      policy = "path \"sys/health\" { capabilities = [\"read\"] }\npath \"sys/step-down\" { capabilities = [\"sudo\", \"update\"] }\npath \"sys/storage/raft/snapshot\" { capabilities = [\"read\"] }\npath \"sys/storage/raft/autopilot/state\" { capabilities = [\"read\"] }\npath \"sys/storage/raft/configuration\" { capabilities = [\"read\"] }\npath \"sys/storage/raft/remove-peer\" { capabilities = [\"update\"] }\npath \"sys/storage/raft/promote\" { capabilities = [\"update\"] }\npath \"sys/storage/raft/demote\" { capabilities = [\"update\"] }"
    }
  }
  request "create-upgrade-jwt-role" {
    operation = "update"
    path      = "auth/jwt-operator/role/openbao-operator-upgrade"
    data {
      role_type       = "jwt"
      user_claim      = "sub"
      bound_audiences = ["openbao-internal"]
      bound_subject   = "system:serviceaccount:team:demo-upgrade-serviceaccount"
      token_policies  = ["openbao-operator-upgrade"]
      policies        = ["openbao-operator-upgrade"]
      ttl             = "1h"
    }
  }
  request "create-restore-policy" {
    operation = "update"
    path      = "sys/policies/acl/openbao-operator-restore"
    data {
      policy = "path \"sys/storage/raft/snapshot-force\" { capabilities = [\"update\"] }\npath \"sys/storage/raft/snapshot\" { capabilities = [\"update\"] }"
    }
  }
  request "create-restore-jwt-role" {
    operation = "update"
    path      = "auth/jwt-operator/role/openbao-operator-restore"
    data {
      role_type       = "jwt"
      user_claim      = "sub"
      bound_audiences = ["openbao-internal"]
      bound_subject   = "system:serviceaccount:team:demo-restore-serviceaccount"
      token_policies  = ["openbao-operator-restore"]
      policies        = ["openbao-operator-restore"]
      ttl             = "1h"
    }
  }
  request "enable-jwt-discovery" {
    operation = "update"
    path      = "sys/auth/jwt-operator-discovery"
    data {
      type        = "jwt"
      description = "OpenBao Operator, when the API server's signing keys changed"
    }
  }
  request "config-jwt-discovery" {
    operation     = "update"
    path          = "auth/jwt-operator-discovery/config"
    allow_failure = true
    data {
      provider_config = {
        provider = "kubernetes"
      }
    }
  }
  request "create-operator-discovery-role" {
    operation = "update"
    path      = "auth/jwt-operator-discovery/role/openbao-operator"
    data {
      role_type       = "jwt"
      user_claim      = "sub"
      bound_audiences = ["urn:baokeeper:operator:team:demo"]
      bound_subject   = "system:serviceaccount:openbao-operator-system:openbao-operator-controller"
      token_policies  = ["openbao-operator"]
      policies        = ["openbao-operator"]
      ttl             = "1h"
    }
  }
}
initialize "configure-autopilot" {
  request "configure-autopilot-request" {
    operation = "update"
    path      = "sys/storage/raft/autopilot/configuration"
    data {
      cleanup_dead_servers               = true
      dead_server_last_contact_threshold = "24h"
      min_quorum                         = "3"
      server_stabilization_time          = "10s"
    }
  }
}
