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
initialize "recovery-keys" {
  request "recovery-keys-request" {
    operation = "update"
    path      = "sys/rotate/recovery/init"
    data {
      backup           = true
      pgp_keys         = ["mQENBGssqMMBCACzhLQcCXx/6kF3G/V9cxB3ra+Jik7KC6eW06CHHUleuVnwFjwB23FQHx+LPNJ7tOYuIw6SVsqEJnAhOY+mo6l8SfiS09/f16iyGnyuxJ6F4RIgSolV046zHtjiKhsc/pFRNiihbhXdxjrEon+B6FwSZE75twI2DLe4hrSKcFxOQR/msG074Xoihw+qz0m4dHIz6qTEZmhpl3yT3sjEla8/8etYTmgATPNlQaRBsliXB8wHTFuEh5c8RpVoqZTb8DLdZ1P1QgXsa1nmlIHv2Re1d6fHTv77MJb4vLsAR4AXDIFSPcvlBjd98l7PRbUM07bvWfTPV9F3uV4mL/dzzNo3ABEBAAG0CnJlY292ZXJ5LTGJAU4EEwEKADgWIQQixe++76kKygB2ix36zDVe7bzp4QUCayyowwIbAwULCQgHAgYVCgkICwIEFgIDAQIeAQIXgAAKCRD6zDVe7bzp4UHECACzARURa9izO6O4ZWbvYMWwirZfuSAOQdy9Bfg5g4jEDvkKoIkIgnUaVNbahu7sw7/Y35XI0TreFzFnfVTeguTVxhyApTFDZqztlX4xRxU40Jl5N4hAf1YjsQE66q4pPISIqGFXJJ00gcfXdHAA4b7Ztv7LgUEj+1B6FYlAsudp9nsZVUg5pIk1R+4cer05SfllGc+1Q8SeFVWOP7HkMvxJ4dr7c9kckgWRdoFVfap5RV2t2YhM7gqhCXsPCq7whU8hig9TOWptjAa57j7+GHo/GTh6BOv3F9Izsuq0YDUlB38gqRvY+SwBL3C3N3Y66v1pmY0wtPR3TFWlNmCArYNyuQENBGssqgcBCADikX6X65uRvCR7LXakIN0uuqJHOaOk38nGFq5ED1T4+2xOYpoK/z/aJJp7TTgwYUxcS7KyUB+seTZV9czRtF96o/vd4jPI+x7PYB3KkTgQi9erc2FgXvb53HhN2/MRyOBZ+m6IYOPHH5+wTW8ZxiL1UeIygi5e0OYf71HYXjXygSbi1Da0Myulu1xy85cWKG94lC2Vmpp57Iv6AgcM2FYrZOsPRtiIB/5GoheXyE6b0YbNgjCVc5rxCUENHslQgXs63xfLS3o7y0C8Brdrpq5c1jDqqD+mqLlB2I4ABi7KymF2MdmDPzIhrJIs6aSHOFcO9vi94xM6CqyE6FwDzUcXABEBAAGJATYEGAEKACAWIQQixe++76kKygB2ix36zDVe7bzp4QUCayyqBwIbDAAKCRD6zDVe7bzp4aF+B/4+5qy3qDMn7otMjXdr6hQS4ZnFtSci2paIl/VPBztNVN8m8FK3/mhzu5cB3oaBrhwkBfkb8E9bH8C0tQpdfsisWAOHPpEzsoeDZDFjvMYv06WfN39vTR6UNc/2HfqR7y/iME5ddx8yn19O4dQ9xtIvDMjst1bTZbt4zs9qeaOOjcHD/EW1Y636ZdNnlFS7zBC2KMYIs/UTu4d2l5fgVWl1tIxQRqMWwnbw7Ol/gr7RRbFEU1Uuf4Q9w44bgXE6bx4F7cwGnQRJAkkPhm7IGZ+arDj4DLa8yKuTPyADC9igLxghJ+IbRsYDPwtWuD6cHoyiObnfXebWLMuJHXvBFRYv", "mDMEayyowxYJKwYBBAHaRw8BAQdALmKImEWZ2SM26DvgcSKEsIVh4w9gdc3K4379gYrZEQi0CnJlY292ZXJ5LTKIkAQTFggAOBYhBK9FR02YAuo4pkQUJIjH/pxnACuwBQJrLKjDAhsDBQsJCAcCBhUKCQgLAgQWAgMBAh4BAheAAAoJEIjH/pxnACuwZukA/RnPmXjsTORQ5pKAUI/Tk5DXzc670+JJQBIoNGdzQxAIAQCmHupL7YayMX6R+/IvpCZ5PtfbRiuoCV27cTpQGCyvC7g4BGssqMMSCisGAQQBl1UBBQEBB0DzOuB1bmB3mILii5ec4BAq16IRM/PJ33IbGNg0DwXVbgMBCAeIeAQYFggAIBYhBK9FR02YAuo4pkQUJIjH/pxnACuwBQJrLKjDAhsMAAoJEIjH/pxnACuwn+4BAJP2sQwUFPQD98KPr8R8PPZ8Nl91TDtIhtoOICjgxulGAP0TqL/p1Uy7TrLdoGKLCl4Ta3zrhfXwXAMDs+RIccvGAQ=="]
      secret_shares    = 2
      secret_threshold = 2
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
