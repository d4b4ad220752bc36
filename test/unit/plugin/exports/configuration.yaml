# Not exported: secrets, keys, audit devices, the plugin catalog, and what the operator owns.
# A namespace needs its own export: --bao-namespace team-a
apiVersion: openbao.org/v1alpha1
kind: OpenBaoConfiguration
metadata:
  name: vault
  namespace: team
spec:
  cluster: vault
  policies:
  - name: odd
    rules: "  path \"a\" {\n\tcapabilities = [\"read\"]\n}  \n\n"
  - name: shop
    rules: |
      path "secret/*" {
        capabilities = ["read"] # see: kubectl get x
      }
  mounts:
  # Its role IDs and secret IDs are not exported.
  - path: auth/approle
    type: approle
  # Its CRLs are not exported.
  - path: auth/cert
    type: cert
  - path: auth/corp/oidc
    type: oidc
    description: People
    config:
      default_lease_ttl: 3600
      listing_visibility: unauth
  - path: auth/jwt
    type: jwt
  - path: auth/kubernetes
    type: kubernetes
  - path: auth/userpass
    type: userpass
  - path: database
    type: database
  - path: kubernetes
    type: kubernetes
  # Its issuers, keys and certificates are not exported.
  - path: pki
    type: pki
    config:
      audit_non_hmac_request_keys:
      - a
      max_lease_ttl: 315360000
  # Its contents are not exported, because this command does not know the type.
  - path: rabbitmq
    type: rabbitmq
  # Its secrets are not exported.
  - path: secret
    type: kv
    description: "key/value secret storage"
    options:
      version: "2"
  # Its CA is not exported.
  - path: ssh
    type: ssh
  # Its secrets are not exported.
  - path: team/kv1
    type: kv
  # Its contents are not exported, because this command does not know the type.
  - path: totp
    type: totp
  # Its key material is not exported: another cluster would make other keys.
  - path: transit
    type: transit
  writes:
  - path: auth/approle/role/ci
    data:
      bind_secret_id: true
      secret_id_ttl: 3600
      token_policies:
      - shop
  - path: auth/approle/role/nosecret
    data:
      bind_secret_id: false
      secret_id_bound_cidrs:
      - "10.0.0.0/8"
  - path: auth/cert/certs/web
    data:
      certificate: |
        -----BEGIN CERTIFICATE-----
        c2hvcnRlbmVk
        -----END CERTIFICATE-----
      display_name: web
      token_policies:
      - shop
  - path: auth/corp/oidc/role/people
    data:
      allowed_redirect_uris:
      - "https://x/cb"
      bound_claims:
        g:
        - "a*"
      bound_claims_type: glob
      callback_mode: client
      role_type: oidc
      user_claim: sub
  - path: auth/jwt/config
    data:
      jwt_validation_pubkeys:
      - "-----BEGIN PUBLIC KEY-----\nc2hvcnRlbmVk\n-----END PUBLIC KEY-----"
  - path: auth/jwt/role/shop
    data:
      bound_audiences:
      - openbao
      bound_claims_type: string
      callback_mode: client
      role_type: jwt
      token_policies:
      - shop
      user_claim: sub
  # Its secrets are left out. Before you change it or use it elsewhere, add those that it has:
  #   dataFrom:
  #     token_reviewer_jwt: {secretKeyRef: {name: SECRET, key: token_reviewer_jwt}}
  - path: auth/kubernetes/config
    data:
      disable_local_ca_jwt: true
      kubernetes_ca_cert: |
        -----BEGIN CERTIFICATE-----
        c2hvcnRlbmVk
        -----END CERTIFICATE-----
      kubernetes_host: "https://127.0.0.1:1"
  - path: auth/kubernetes/role/shop
    data:
      alias_name_source: serviceaccount_uid
      bound_service_account_names:
      - shop
      bound_service_account_namespaces:
      - shop
      token_policies:
      - shop
      token_ttl: 3600
  - path: auth/token/roles/ci
    data:
      allowed_policies:
      - shop
      renewable: false
      token_period: 3600
  # Its password is left out, and another cluster needs one. A user that exists keeps its password until the Secret or the revision changes:
  #   dataFrom:
  #     password: {secretKeyRef: {name: SECRET, key: password}}
  - path: auth/userpass/users/alice
    data:
      token_bound_cidrs:
      - "10.0.0.1"
      token_policies:
      - shop
  # Its secrets are left out. Before you change it or use it elsewhere, add those that it has:
  #   dataFrom:
  #     connection_url: {secretKeyRef: {name: SECRET, key: connection_url}}
  - path: database/config/inline
    data:
      plugin_name: postgresql-database-plugin
  # Its secrets are left out. Before you change it or use it elsewhere, add those that it has:
  #   dataFrom:
  #     connection_url: {secretKeyRef: {name: SECRET, key: connection_url}}
  - path: database/config/my
    data:
      plugin_name: mysql-database-plugin
  # Its secrets are left out. Before you change it or use it elsewhere, add those that it has:
  #   dataFrom:
  #     password: {secretKeyRef: {name: SECRET, key: password}}
  - path: database/config/pg
    data:
      allowed_roles:
      - "*"
      connection_url: "postgresql://{{username}}:{{password}}@127.0.0.1:1/x"
      max_open_connections: "3"
      plugin_name: postgresql-database-plugin
      username: u
  - path: database/roles/ro
    data:
      creation_statements:
      - "CREATE ROLE \"{{name}}\";"
      credential_type: password
      db_name: pg
      default_ttl: 3600
  - path: kubernetes/roles/r
    data:
      allowed_kubernetes_namespaces:
      - a
      kubernetes_role_type: Role
      service_account_name: b
  - path: pki/config/urls
    data:
      issuing_certificates:
      - "http://x/ca"
  - path: pki/roles/web
    data:
      allow_ip_sans: true
      allow_localhost: false
      allow_subdomains: true
      allow_wildcard_certificates: true
      allowed_domains:
      - x
      client_flag: true
      cn_validations:
      - email
      - hostname
      enforce_hostnames: true
      issuer_ref: default
      key_bits: 2048
      key_type: rsa
      key_usage: []
      max_ttl: 3600
      not_after_bound: permit
      not_before_bound: permit
      not_before_duration: 0
      require_cn: true
      server_flag: true
      use_csr_common_name: true
      use_csr_sans: true
  - path: secret/config
    data:
      max_versions: 5
  - path: ssh/roles/ca
    data:
      algorithm_signer: default
      allow_user_certificates: true
      allowed_user_key_lengths:
        rsa:
        - 2048
      allowed_users: "*"
      default_extensions:
        permit-pty: ""
      issuer_ref: default
      key_type: ca
      not_before_duration: 30
      ttl: 3600
  - path: ssh/roles/otp
    data:
      cidr_list: "10.0.0.0/8"
      default_user: u
      key_type: otp
      port: 22
  - path: sys/policies/password/long
    data:
      policy: |
        length=20
        rule "charset" { charset="abcdef" }
  - path: sys/quotas/rate-limit/all
    data:
      inheritable: true
      interval: 1
      rate: 500.5
      type: rate-limit
  - path: transit/keys/a
    data:
      type: aes256-gcm96
  - path: transit/keys/b
    data:
      deletion_allowed: true
      exportable: true
      type: ed25519
  - path: transit/keys/c
    data:
      auto_rotate_period: 172800
      convergent_encryption: true
      derived: true
      type: aes256-gcm96
  - path: transit/keys/h
    data:
      key_size: 32
      type: hmac
