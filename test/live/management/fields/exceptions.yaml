# All that the walk leaves out or lets pass, each with its reason. An entry that a run did not need fails the test.
#
#   paths       are not walked. a/(b|c) stands for a/b and a/c; there are no wildcards
#   fields      are not walked
#   random      keys of a read that OpenBao makes up; they are compared with their own first value, not with the twin's
#   moving      keys of a read that change by themselves; they are not compared
#   unverified  fields that make an item Unverified
#   unstored    fields that no read shows and that leave an item InSync
#   told        fields that may end otherwise than declared, in one of `states`
#   stays       fields that may end otherwise than declared although the item is InSync or Unverified
#   follows     FIELD>KEY: a key that OpenBao derives from the field once, and that then differs from the twin's
#
# `steps` limits an entry to those steps of judge.py, `states` to those states of the item, and `only` to one version.

# Paths that hold no settings.

- reason: A login, or a step of one.
  paths:
  - /auth/(approle|cert|jwt|kubernetes)/login
  - /auth/jwt/(cel/login|oidc/auth_url|oidc/callback|oidc/poll)
  - /auth/userpass/login/{username}
  - /identity/oidc/(introspect|provider/{name}/authorize|provider/{name}/token|provider/{name}/userinfo)
  - /sys/mfa/validate
- reason: A login.
  only: 2.6.2
  paths: ["/auth/(kerberos/login|ldap/login/{username}|radius/login|radius/login/{urlusername})"]
- reason: Makes, looks up, renews or ends a credential.
  paths:
  - /auth/approle/role/{role_name}/(custom-secret-id|secret-id)
  - /auth/approle/role/{role_name}/(secret-id|secret-id-accessor)/(destroy|lookup)
  - /auth/token/(create|create-orphan|create/{role_name}|revoke-orphan)
  - /auth/token/(lookup|renew|revoke)(|-accessor|-self)
  - /identity/mfa/method/totp/(admin-destroy|admin-generate|generate)
  - /kubernetes/creds/{name}
  - /ssh/(creds/{role}|issue/{role}|sign/{role}|lookup|verify)
  - /sys/leases/(lookup|renew|renew/{url_lease_id}|revoke|revoke/{url_lease_id}|revoke-force/{prefix}|revoke-prefix/{prefix})
  - /sys/wrapping/(lookup|rewrap|unwrap|wrap)
  - /totp/code/{name}
- reason: Issues, signs or revokes a certificate, or tells of one.
  paths:
  - /pki/(|cel/|issuer/{issuer_ref}/)(issue|sign)/{role}
  - /pki/(|issuer/{issuer_ref}/)sign-verbatim(|/{role})
  - /pki/(root|issuer/{issuer_ref})/(sign-intermediate|sign-self-issued)
  - /pki/issuer/{issuer_ref}/(resign-crls|revoke|sign-revocation-list)
  - /pki/(ocsp|revoke|revoke-with-key)
- reason: The ACME protocol.
  paths:
  - /pki/(|issuer/{issuer_ref}/)(|roles/{role}/)acme/(account/{kid}|authorization/{auth_id}|challenge/{auth_id}/{challenge_type})
  - /pki/(|issuer/{issuer_ref}/)(|roles/{role}/)acme/(new-account|new-eab|new-order|orders|revoke-cert)
  - /pki/(|issuer/{issuer_ref}/)(|roles/{role}/)acme/order/{order_id}(|/cert|/finalize)
- reason: Computes an answer and stores nothing.
  paths:
  - /identity/lookup/(entity|group)
  - /sys/(audit-hash/{path}|capabilities|capabilities-accessor|capabilities-self|decode-token|internal/specs/openapi)
  - /(sys/tools|transit)/(hash|hash/{urlalgorithm}|random|random/{source}|random/{source}/{urlbytes}|random/{urlbytes})
  - /transit/(datakey/{plaintext}|decrypt|encrypt|rewrap)/{name}
  - /transit/(hmac|sign|verify)/{name}(|/{urlalgorithm})
  - /transit/keys/{name}/csr
- reason: Generates, imports or rotates a key or a password. That is sent once, and an edit is not meant to change it.
  paths:
  - /database/(rotate-role|rotate-root)/{name}
  - /identity/oidc/key/{name}/rotate
  - /pki/(config/ca|intermediate/cross-sign|intermediate/set-signed|issuers/import/bundle|issuers/import/cert|keys/import)
  - /pki/(intermediate/generate|issuers/generate/intermediate|issuers/generate/root|root/generate|root/rotate)/{exported}
  - /pki/keys/generate/(exported|internal|kms)
  - /ssh/(config/ca|issuers/import|issuers/import/{issuer_name})
  - /totp/keys/{name}
  - /transit/(derive-key/{name}|restore|restore/{name})
  - /transit/keys/{name}/(import|import_version|rotate|set-certificate)
- reason: Tidies, deletes, merges, moves or reloads something.
  paths:
  - /auth/(approle/tidy/secret-id|token/tidy)
  - /database/reset/{name}
  - /identity/entity/(batch-delete|merge)
  - /kv-v2/(delete|destroy|undelete)/{path}
  - /pki/(root/replace|tidy|tidy-cancel)
  - /sys/(config/reload/{subsystem}|leases/tidy|locked-users/{mount_accessor}/unlock/{alias_identifier}|plugins/reload/backend|remount)
  - /transit/keys/{name}/(soft-delete-restore|trim)
- reason: Runs a workflow.
  paths: ["/sys/workflows/(execute|trace)/{path}"]
- reason: Approves a request that a control group holds back, or asks about one.
  only: 2.7.2
  paths: [/sys/control-group/(authorize|request)]
- reason: Initializes, seals, locks or rekeys the server or a namespace, or goes past its barrier.
  paths:
  - /sys/(init|seal|unseal|step-down|raw|raw/{path})
  - /sys/(generate-root|generate-root/attempt|generate-root/update|generate-root-token/attempt|generate-root-token/update)
  - /sys/(rekey|rotate/recovery|rotate/root)/(init|update|verify)
  - /sys/rotate(|/keyring|/root)
  - /sys/namespaces/api-lock/(lock|unlock)(|/{path})
  - /sys/namespaces/{path}/(seal|unseal)

# Settings that are not walked.

- reason: The type oidc is the plugin of jwt under another name.
  paths:
  - /auth/oidc/(config|role/{name}|cel/role/{name}|login|cel/login|oidc/auth_url|oidc/callback|oidc/poll)
- reason: The type openldap is the plugin of ldap under another name.
  only: 2.6.2
  paths:
  - /openldap/(config|role/{name}|static-role/{name}|rotate-role/{name}|rotate-root)
  - /openldap/library/({name}|{name}/check-in|{name}/check-out|manage/{name}/check-in)
- reason: Another way to what is walked under its name, or under its newer path.
  paths:
  - /identity/(entity|group|alias|persona)(|/id/{id})
  - /identity/(entity-alias|group-alias)
  - /sys/(policy/{name}|rotate/config)
- reason: Creates a mount. What can change later is walked at its tune path.
  paths: ["/sys/(auth|mounts)/{path}"]
- reason: The OpenBaoCluster declares audit devices, plugins and the log level.
  paths: ["/sys/(audit/{path}|loggers|loggers/{name}|plugins/catalog/{name}|plugins/catalog/{type}/{name})"]
- reason: The document has it, and the server answers "unsupported path".
  only: 2.7.2
  paths: ["/auth/approle/role/{role_name}/bind-secret-id"]
- reason: Ends with the token that wrote it.
  paths: ["/cubbyhole/{path}"]
- reason: Each write sets a password in a database.
  paths: ["/database/static-roles/{name}"]
- reason: Needs a directory server.
  only: 2.6.2
  paths:
  - /ldap/(rotate-role/{name}|rotate-root)
  - /ldap/library/({name}|{name}/check-in|{name}/check-out|manage/{name}/check-in)
  fields: {"/ldap/static-role/{name}": [skip_import_rotation]}
- reason: Needs the plugin of a key service.
  only: 2.7.2
  paths: ["/sys/external-keys/configs/{config}(|/keys/{key}|/keys/{key}/grants/{mount})"]
  fields: {"/transit/keys/{name}": [external_key_ref]}

# Fields that are not walked.

- reason: Says what a request lists, finds or expects, and is not stored.
  fields:
    /kv-v2/metadata/{path}: [after, limit, metadata_cas]
    /identity/(entity|group)/name/{name}: [id]
    /sys/policies/acl/{name}: [cas]
    /sys/workflows/manage/{path}: [after, limit, cas]
- reason: The item is found by it, so another value is another item.
  fields:
    /identity/(entity-alias|group-alias)/id/{id}: [name, mount_accessor]
    /identity/mfa/method/(duo|okta|pingid|totp)/{method_id}: [method_name]
- reason: One of its values needs an outside service.
  fields:
    /auth/cert/crls/{name}: [url]
    /(database/config/{name}|rabbitmq/config/connection): [verify_connection]
- reason: Needs a second version of a plugin.
  fields:
    /(database/config/{name}|sys/auth/{path}/tune|sys/mounts/{path}/tune): [plugin_version]
- reason: OpenBao takes it only for an auth method, where it is walked.
  fields:
    /sys/mounts/{path}/tune: [token_type, user_lockout_config]
- reason: Gives the namespace a seal of its own. The operator refuses that, because the key shares would be lost.
  fields:
    /sys/namespaces/{path}: [seal, pgp_keys]
- reason: The operator refuses it, because each write would move the expiration, which is walked.
  fields:
    /sys/policies/acl/{name}: [ttl]
- reason: This version drops `cas`, so no workflow can require it; and it saves `enabled` only when another field changes.
  only: 2.6.2
  fields:
    /sys/workflows/manage/{path}: [cas_required]
    /sys/rotate/keyring/config: [enabled]
- reason: Has only one valid value.
  fields:
    /sys/quotas/rate-limit/{name}: [type]

# Keys of a read that differ between twins.

- reason: OpenBao makes it up.
  random:
    /auth/approle/role/{role_name}(|/role-id): [role_id]
    /identity/(entity/name/{name}|group/name/{name}|entity-alias/id/{id}|group-alias/id/{id}): [id, creation_time]
    /identity/mfa/(login-enforcement/{name}|method/duo/{method_id}|method/okta/{method_id}|method/pingid/{method_id}|method/totp/{method_id}): [id]
    /identity/oidc/client/{name}: [client_id, client_secret]
    /identity/oidc/role/{name}: [client_id]
    /kv-v2/metadata/{path}: [created_time]
    /pki/issuer/{issuer_ref}: [certificate]
    /pki/key/{key_ref}: [subject_key_id]
    /ssh/issuer/{issuer_ref}: [public_key]
    /sys/namespaces/{path}: [id, uuid]
    /transit/keys/{name}: [keys]
- reason: Counts or dates the writes.
  moving:
    /identity/(entity/name/{name}|group/name/{name}|entity-alias/id/{id}|group-alias/id/{id}): [last_update_time]
    /identity/group/name/{name}: [modify_index]
    /kv-v2/metadata/{path}: [updated_time, current_metadata_version]
    /sys/policies/acl/{name}: [modified, version]
    /sys/workflows/manage/{path}: [version]
- reason: Holds the issuer's certificate, and follows manual_chain, which is compared.
  moving:
    /pki/issuer/{issuer_ref}: [ca_chain]
- reason: Dates the versions of the key, and follows min_decryption_version, which is compared.
  moving:
    /transit/keys/{name}/config: [keys]

# Fields that the operator cannot compare.

- reason: A secret, which OpenBao does not show.
  unverified:
    /auth/jwt/config: [oidc_client_secret]
    /auth/kubernetes/config: [token_reviewer_jwt]
    /auth/userpass/users/{username}(|/password): [password, password_hash]
    /database/config/{name}: [password]
    /identity/mfa/method/duo/{method_id}: [integration_key, secret_key]
    /identity/mfa/method/okta/{method_id}: [api_token]
    /kubernetes/config: [service_account_jwt]
- reason: A secret, or the certificate that belongs to one, which OpenBao does not show.
  only: 2.6.2
  unverified:
    /auth/kerberos/config: [keytab]
    /(auth/kerberos/config/ldap|auth/ldap/config|ldap/config): [bindpass, client_tls_cert, client_tls_key]
    /auth/radius/config: [secret]
- reason: The path cannot be read.
  unverified:
    /rabbitmq/config/connection: [connection_uri, username, password, password_policy, username_template]
- reason: OpenBao takes the field and has no use for it, or none with this kind of role or key.
  unverified:
    /identity/mfa/method/okta/{method_id}: [primary_email]
    /identity/mfa/method/pingid/{method_id}: [username_format]
    /pki/roles/{name}: [backend]
    /ssh/roles/{role}: [allow_user_certificates]
    /sys/config/ui/headers/{header}: [multivalue]
    /transit/keys/{name}: [context]
- reason: A new server shows another ocsp_cache_size than the schema's default, so status names that field.
  unverified:
    /auth/cert/config: [disable_binding, enable_identity_alias_metadata]
- reason: OpenBao does not show it.
  unverified:
    /pki/config/auto-tidy: [tidy_revocation_list]
- reason: OpenBao does not show it.
  only: 2.6.2
  unverified:
    /ldap/config: [ttl, max_ttl]
- reason: OpenBao shows it in part or in another form. An edit is sent all the same.
  unverified: &shown_otherwise
    /auth/cert/crls/{name}: [crl]
    /identity/mfa/method/pingid/{method_id}: [settings_file_base64]
- reason: OpenBao shows it in part or in another form, so a change by hand stays.
  steps: [change, blank, other-name, change-back]
  states: [Unverified]
  stays: *shown_otherwise
- reason: Says how OpenBao is to check the request.
  unstored:
    /auth/jwt/config: [skip_jwks_validation]

# Fields that are not reported when a person sets them.

- reason: The other keys of a secret are its users'.
  unwatched:
    /(kv|kv-v2/data)/{path}: [text, number, list, map]

# Fields that OpenBao cannot change or reset.

- reason: Fixed when it is created, or cannot be turned off again.
  steps: [edit, change-back, edit-blank]
  states: [ValueNotTaken, RefusedByOpenBao]
  told:
    /auth/approle/role/{role_name}: [local_secret_ids]
    /identity/group/name/{name}: [type]
    /identity/oidc/client/{name}: [client_type, key]
- reason: Fixed when it is created, or an empty value is refused. The message says that OpenBao keeps the field.
  steps: [remove]
  states: [Unverified]
  unverified: &kept
    /auth/approle/role/{role_name}: [local_secret_ids]
    /identity/group/name/{name}: [type]
    /identity/oidc/client/{name}: [client_type, key]
    /pki/config/cluster: [path, aia_path]
  stays: *kept
- reason: Applications or OpenBao log in with it, so the operator does not reset it. The message says that it is kept.
  steps: [remove]
  states: [Unverified]
  unverified:
    /auth/approle/role/{role_name}(|/role-id): [role_id]
    /database/config/{name}: [username]
  stays:
    /auth/approle/role/{role_name}(|/role-id): [role_id]
    /auth/kubernetes/config: [token_reviewer_jwt]
    /database/config/{name}: [username]
- reason: Fixed when it is created, or cannot be turned off again.
  steps: [edit, change-back, edit-blank, remove]
  states: [ValueNotTaken, UndeclaredChange]
  told:
    /sys/quotas/rate-limit/{name}: [role]
    /transit/keys/{name}: [type, key_size, derived, convergent_encryption]
    /transit/keys/{name}(|/config): [exportable, allow_plaintext_backup]
- reason: Fixed once it has a value.
  only: 2.6.2
  states: [RefusedByOpenBao]
  told:
    /ldap/static-role/{name}: [dn, username]
- reason: OpenBao takes an empty value for none, and keeps what it has.
  steps: [edit-blank, remove]
  states: [ValueNotTaken, UndeclaredChange]
  told:
    /database/roles/{name}: [credential_config]
    /identity/entity-alias/id/{id}: [canonical_id, entity_id]
    /identity/group-alias/id/{id}: [canonical_id]
- reason: OpenBao takes an empty duration for none, and keeps what it has.
  steps: [edit-blank]
  states: [ValueNotTaken]
  told:
    /sys/(auth|mounts)/{path}/tune: [default_lease_ttl, max_lease_ttl]
- reason: OpenBao takes an empty value only for a new role.
  steps: [edit-blank]
  states: [RefusedByOpenBao]
  told:
    /auth/kubernetes/role/{name}: [alias_name_source]
- reason: OpenBao ignores it, and each write turns CORS on.
  states: [ValueNotTaken, UndeclaredChange]
  told:
    /sys/config/cors: [enable]
- reason: Each option counts as a field, so one that a person has added stays.
  steps: [change-back, edit-blank]
  stays:
    /sys/(auth|mounts)/{path}/tune: [options]
- reason: OpenBao refuses an empty list at this path. The same field of the role can leave.
  steps: [remove]
  states: [RefusedByOpenBao]
  told:
    /auth/approle/role/{role_name}/secret-id-bound-cidrs: [secret_id_bound_cidrs]
- reason: A read of this deprecated path always shows null, and it refuses an empty list.
  states: [ValueNotTaken, RefusedByOpenBao]
  told:
    /auth/approle/role/{role_name}/bound-cidr-list: [bound_cidr_list]
- reason: OpenBao drops it from a POST.
  states: [ValueNotTaken]
  told:
    /pki/issuer/{issuer_ref}: [delta_crl_distribution_points]
- reason: A new server shows 0 and works with 100, and refuses 0.
  steps: [remove]
  stays:
    /auth/cert/config: [ocsp_cache_size]
- reason: OpenBao fills the key in while it is empty, and does not take that back.
  follows:
    /database/roles/{name}: [credential_type>credential_config]
- reason: OpenBao fills the key in while it is empty, and does not take that back.
  only: 2.6.2
  follows:
    /ldap/config: [schema>userattr]

# Writes that the operator holds back.

- reason: A password that was sent before is not sent again, because OpenBao may have rotated it.
  steps: [edit-back, remove]
  states: [PasswordRotated]
  told:
    /database/config/{name}: [password]
- reason: A password that was sent before is not sent again, because OpenBao may have rotated it.
  only: 2.6.2
  steps: [edit-back, remove]
  states: [PasswordRotated]
  told:
    /ldap/config: [bindpass]
- reason: The write would erase the token_reviewer_jwt that was set by hand beside this field.
  states: [ValueMissing]
  told:
    /auth/kubernetes/config: [issuer]
