# OpenBaoCluster.spec.management, OpenBaoAccess.spec and OpenBaoConfiguration.spec.

Management:
  description: >-
    Lets OpenBaoConfigurations and OpenBaoAccesses configure this cluster, through a login that equals an
    administrator's; absent means the operator neither creates nor uses that login.
  type: object
  required: [enabled]
  properties:
    enabled:
      description: true creates and uses the login. false deletes it; what it has configured stays.
      type: boolean
    access:
      description: Which namespaces may have an OpenBaoAccess, and to which secrets; absent means none.
      type: object
      properties:
        namespaces:
          description: Names of the namespaces that may have an OpenBaoAccess, for example [shop].
          type: array
          items:
            description: Name of a namespace.
            type: string
        namespaceSelector:
          $ref: LabelSelector
          description: >-
            Selects more such namespaces by their labels; an empty selector means all namespaces, and without
            this field it adds none.
        prefix:
          description: >-
            Folder of a KV mount that belongs to a namespace; absent means secret/{namespace}/. It contains
            {namespace} once, and ends with a slash.
          type: string
          maxLength: 128
          pattern: '^([\w-][\w.-]*/)*([\w-][\w.-]*)?\{namespace\}[\w.-]*/([\w-][\w.-]*/)*$'
        audience:
          description: Audience that the applications' ServiceAccount tokens must have; absent means openbao.
          type: string
          maxLength: 253
        externalSecretsNamespace:
          description: >-
            Namespace of the External Secrets controller, which the network policy admits once an OpenBaoAccess
            has a SecretStore; absent means external-secrets.
          type: string
          maxLength: 63
          pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'

AccessPaths:
  type: array
  maxItems: 64
  items:
    description: A path below the namespace's prefix. It may end with *, which matches the rest of the path.
    type: string
    maxLength: 256
  x-kubernetes-validations:
  - rule: >-
      self.all(p, p.matches('^(\\.?[\\w@=-][\\w.@=-]*/)*(\\.?[\\w@=-][\\w.@=-]*\\*?|\\*)$'))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: >-
      takes paths below the prefix of this namespace, such as db or config/*: letters, digits and _ . @ = -
      between single slashes, no .. and * only at the end

AccessSpec:
  description: The desired state.
  type: object
  required: [cluster, serviceAccount]
  properties:
    cluster:
      $feature: applications
      description: The OpenBaoCluster. Its spec.management.access must allow this namespace.
      type: object
      required: [name]
      properties:
        name:
          description: Its name, for example vault.
          type: string
          minLength: 1
          maxLength: 63
          pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'
        namespace:
          description: Its namespace, for example vault; absent means this one.
          type: string
          maxLength: 63
          pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
    serviceAccount:
      $feature: applications
      description: ServiceAccount of this namespace that may log in, for example shop.
      type: string
      maxLength: 253
      pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'
    read:
      $ref: AccessPaths
      $feature: applications
      description: Secrets that it may read and list, below the prefix of this namespace, for example [db].
    write:
      $ref: AccessPaths
      $feature: applications
      description: >-
        Secrets that it may write and delete, below the same prefix, for example [uploads/*]. That does not
        include reading them. KV version 2 keeps the last versions; on version 1 the former value is gone.
    push:
      $ref: AccessPaths
      $feature: applications
      description: >-
        Secrets that a PushSecret of External Secrets may manage, below the same prefix, for example [tls/*]. That
        includes reading them, writing their custom metadata, and deleting them with all their versions.
    secretStore:
      $feature: applications
      description: true creates a SecretStore of this name for External Secrets, which logs in as the ServiceAccount.
      type: boolean

ItemDeletionPolicy:
  description: >-
    What happens in OpenBao when this item leaves the manifest, or the manifest is deleted. If it is absent, an item that
    grants access is deleted and its tokens are revoked. Any other stays, and status lists it as LeftBehind.
  type: string
  enum: [Retain, Delete]

FreeValues:
  type: object
  additionalProperties:
    description: A value of any type.
    x-kubernetes-preserve-unknown-fields: true

DeclaredPolicy:
  description: One ACL policy.
  type: object
  required: [name, rules]
  properties:
    name:
      description: Its name in lower case, for example admin.
      type: string
      maxLength: 256
      pattern: '^[^A-Z\s]+( [^A-Z\s]+)*$'
    rules:
      description: Its text, in HCL or JSON. ${id:PATH} and ${accessor:MOUNT} are replaced, as in the data of a write.
      type: string
      minLength: 1
    config:
      $ref: FreeValues
      description: >-
        Further fields of the policy under OpenBao's names, for example allow_slashes_in_identity_templates: true.
    deletionPolicy:
      $ref: ItemDeletionPolicy

DeclaredMount:
  description: One secrets engine or auth method.
  type: object
  required: [path, type]
  properties:
    path:
      description: Where it is mounted, for example secret. The path of an auth method begins with auth/.
      type: string
      minLength: 1
      maxLength: 256
    type:
      description: Its type, for example kv-v2. The type of an existing mount is never changed.
      type: string
      minLength: 1
    description:
      description: Text for people; absent leaves it as it is.
      type: string
    options:
      $ref: FreeValues
      description: 'Options of the plugin, for example version: 2. OpenBao keeps each as a text.'
    config:
      $ref: FreeValues
      description: >-
        Fields of the mount's tune endpoint under OpenBao's names, for example max_lease_ttl: 24h.
    sealWrap:
      description: true asks for seal wrapping. It cannot be changed later.
      type: boolean
    local:
      description: true marks the mount as local. It cannot be changed later.
      type: boolean
    deletionPolicy:
      $ref: ItemDeletionPolicy
      description: >-
        Delete removes the mount with all its data when it leaves the manifest, after a snapshot through the
        cluster's spec.backup; absent means Retain.

DeclaredValue:
  description: The source of this value.
  type: object
  properties:
    secretKeyRef:
      description: Key of a Secret in the same namespace.
      type: object
      properties:
        name:
          description: Name of the Secret.
          type: string
        key:
          description: Key in the Secret.
          type: string
    generate:
      description: >-
        Generates a password once, and again for a new revision. It is kept in the Secret of secretKeyRef or of
        toSecret; a KV secret needs neither.
      type: object
      properties:
        policy:
          description: Name of a password policy of OpenBao; absent means 32 letters and digits.
          type: string
          maxLength: 256

DeclaredAlias:
  description: The name that a login knows this group or entity by.
  type: object
  required: [mount, name]
  properties:
    mount:
      description: Path of the auth method, for example auth/oidc.
      type: string
      minLength: 1
      maxLength: 256
    name:
      description: Name of the group or user there, for example Domain Admins. It may have a reference, such as ${id:auth/approle/role/ci}.
      type: string
      minLength: 1
      maxLength: 512
    customMetadata:
      description: Custom metadata of an entity's alias; absent leaves it as it is.
      type: object
      additionalProperties:
        description: Value of this key.
        type: string

DeclaredWrite:
  description: One request, as with bao write; for a secret of a KV mount, as with bao kv put.
  type: object
  required: [path]
  properties:
    path:
      description: >-
        Path of the API without /v1/, for example auth/userpass/users/alice. Where each request makes another secret ID,
        token, CA or certificate, #LABEL at its end tells several items apart.
      type: string
      minLength: 1
      maxLength: 512
    data:
      $ref: FreeValues
      description: >-
        Fields of the request under OpenBao's names, for example token_ttl: 1h. Except in a KV secret, ${id:PATH}
        stands for the ID of what is at that path, and ${accessor:MOUNT} for the accessor of a mount.
    dataFrom:
      description: >-
        Fields whose values are secret, by the name of the field. Each has secretKeyRef with the name and a key of a Secret
        of this namespace, or generate with an optional password policy, or both.
      type: object
      additionalProperties:
        $ref: DeclaredValue
    aliases:
      description: >-
        All aliases of identity/group/name/NAME or identity/entity/name/NAME. A group has at most one, and an entity one
        for each mount. An item that never had this field only reports a change of its aliases; taking it out deletes them.
      type: array
      maxItems: 64
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [mount]
      items:
        $ref: DeclaredAlias
    toSecret:
      description: Puts values of OpenBao's answer into a Secret of this namespace. The operator never deletes it.
      type: object
      required: [name, keys]
      properties:
        name:
          description: Name of the Secret, for example grafana-oidc.
          type: string
          maxLength: 253
          pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'
        keys:
          description: Fields of the answer, for example [client_id, client_secret]. Each becomes a key of the Secret.
          type: array
          minItems: 1
          maxItems: 32
          items:
            description: Name of a field.
            type: string
            maxLength: 253
            pattern: '^[-._a-zA-Z0-9]+$'
    signedBy:
      description: >-
        With path MOUNT/intermediate/generate/internal, the CA that signs this intermediate CA. The operator
        generates the key, has it signed, and imports the certificate.
      type: object
      required: [mount]
      properties:
        mount:
          description: >-
            Path of the PKI mount that signs, for example pki. With a slash at its start it begins in OpenBao's root
            namespace, for example /pki or /security/pki.
          type: string
          minLength: 1
          maxLength: 256
        data:
          $ref: FreeValues
          description: 'Fields of the request to sign-intermediate, for example ttl: 43800h, or issuer_ref: root-2027.'
    allowMissingPolicies:
      description: >-
        true sends the request although it names a policy that OpenBao does not have yet; absent means that it waits
        for the policy.
      type: boolean
    once:
      description: >-
        true sends the request once, and not at all where the path has a value. Requests that generate or rotate
        are always sent once.
      type: boolean
    revision:
      description: >-
        Any text, for example "2". A new value sends the request again, even with once, and resets the fields that
        status reports as UndeclaredChange.
      type: string
      maxLength: 63
    deletionPolicy:
      $ref: ItemDeletionPolicy

DeclaredSpec:
  description: The desired state.
  type: object
  required: [cluster]
  properties:
    cluster:
      $feature: configuration
      description: Name of the OpenBaoCluster in this namespace, for example vault. It cannot be changed later.
      type: string
      minLength: 1
      maxLength: 63
      pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'
      x-kubernetes-validations:
      - rule: self == oldSelf
        message: >-
          cannot be changed, because status tells what is in that cluster; create another OpenBaoConfiguration
    namespace:
      $feature: configuration
      description: Namespace of OpenBao that all items are in, for example team-a; absent means the root namespace.
      type: string
      maxLength: 256
    drift:
      $feature: configuration
      description: >-
        Correct puts back what somebody changed in OpenBao; Report only says so in status. Edits of this manifest are
        applied either way. Absent means Correct.
      type: string
      enum: [Correct, Report]
    unknownFields:
      $feature: configuration
      description: >-
        What happens to a field that the server's schema does not have. Refuse sends nothing of its item. Ignore leaves the
        field out, as OpenBao would, and names it in status. Absent means Refuse.
      type: string
      enum: [Refuse, Ignore]
    policies:
      $feature: configuration
      description: ACL policies. They are written first.
      type: array
      maxItems: 1024
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items:
        $ref: DeclaredPolicy
    mounts:
      $feature: configuration
      description: Secrets engines and auth methods. They are enabled before the writes.
      type: array
      maxItems: 256
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [path]
      items:
        $ref: DeclaredMount
    writes:
      $feature: configuration
      description: >-
        Roles, users, settings and anything else. A write that fails is tried again after the others, in case
        it depends on one.
      type: array
      maxItems: 1024
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [path]
      items:
        $ref: DeclaredWrite
