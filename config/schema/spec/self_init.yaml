# Self-initialization: the requests that the first server runs.

SelfInit:
  description: Lets the first server initialise itself with API calls; no root token remains.
  type: object
  required: [enabled]
  properties:
    enabled:
      description: >-
        true initialises this way, false (the default) lets the operator initialise and keep a root
        token. Decided at the first start.
      type: boolean
      default: false
    requests:
      description: >-
        API calls of the first start, in order; at most 64. Unless spec.management is on, these must create a
        login for people; otherwise nobody can sign in.
      type: array
      maxItems: 64
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items:
        $ref: InitRequest
    oidc:
      $ref: Oidc

Oidc:
  description: Lets the operator and its Jobs sign in with Kubernetes tokens.
  type: object
  required: [enabled]
  properties:
    enabled:
      description: >-
        true creates the auth method jwt-operator with policies and roles at the first start.
      type: boolean
    audience:
      description: Audience of the Jobs' tokens; absent means that of the installation, openbao-internal.
      type: string
      maxLength: 256
    issuer:
      description: >-
        Issuer of the tokens, for example https://kubernetes.default.svc.cluster.local; absent means
        the one that the API server names.
      type: string
      maxLength: 2048
    policyApproverRef:
      description: Has no effect. It is accepted so that manifests for other operators of this API work.
      type: object
      required: [name, namespace]
      properties:
        namespace:
          description: Namespace of the ServiceAccount, for example security.
          type: string
          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
          minLength: 1
          maxLength: 63
        name:
          description: Name of the ServiceAccount, for example policy-approver.
          type: string
          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
          minLength: 1
          maxLength: 253
    additionalSubjects:
      description: >-
        Further identities for the same roles, so that a snapshot can be operated elsewhere after a
        restore.
      type: object
      properties:
        operator:
          $ref: Subjects
          description: Further subjects of the role of the operator.
        backup:
          $ref: Subjects
          description: Further subjects of the role of backup Jobs.
        restore:
          $ref: Subjects
          description: Further subjects of the role of restore Jobs.
        upgrade:
          $ref: Subjects
          description: Further subjects of the role of upgrade Jobs.

Subjects:
  type: array
  maxItems: 32
  x-kubernetes-list-type: set
  items:
    description: >-
      One subject, for example system:serviceaccount:bao-dr:ops-backup-serviceaccount.
    type: string
    pattern: >-
      ^system:serviceaccount:[a-z0-9]([-a-z0-9]*[a-z0-9])?:[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
    maxLength: 340

InitRequest:
  description: One API call.
  type: object
  required: [name, operation, path]
  x-kubernetes-validations:
  - rule: >-
      self.path.startsWith('sys/audit/') == has(self.auditDevice)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: paths under sys/audit/ need auditDevice, and only they take it
    fieldPath: .auditDevice
  - rule: >-
      self.path.startsWith('sys/auth/') == has(self.authMethod)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: paths under sys/auth/ need authMethod, and only they take it
    fieldPath: .authMethod
  - rule: >-
      self.path.startsWith('sys/mounts/') == has(self.secretEngine)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: paths under sys/mounts/ need secretEngine, and only they take it
    fieldPath: .secretEngine
  - rule: >-
      self.path.startsWith('sys/policies/') == has(self.policy)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: paths under sys/policies/ need policy, and only they take it
    fieldPath: .policy
  - rule: >-
      !has(dyn(self).data) || !(has(self.auditDevice) || has(self.authMethod) || has(self.secretEngine)
      || has(self.policy))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: >-
      data is not sent together with auditDevice, authMethod, secretEngine or policy; remove it
    fieldPath: .data
  properties:
    name:
      description: >-
        Name of the call, unique in the list, for example enable-kv; letters, digits, - and _, not
        starting with a digit.
      type: string
      pattern: ^[A-Za-z_][A-Za-z0-9_-]*$
      minLength: 1
      maxLength: 64
    operation:
      description: What to do at the path.
      type: string
      enum: [create, read, update, delete, list, patch]
    path:
      description: >-
        API path without /v1/, for example sys/auth/kubernetes or auth/userpass/users/ops; at most
        256 characters.
      type: string
      minLength: 1
      maxLength: 256
    headers:
      description: Request headers, each with a list of values.
      type: object
      additionalProperties:
        description: Values of this header.
        type: array
        items:
          description: One value.
          type: string
    when:
      description: >-
        Whether to make the call: true, false, or an OpenBao expression object such as
        {eval_source: cel, eval_type: bool, expression: "true"}; absent means true.
      x-kubernetes-preserve-unknown-fields: true
    dataFrom:
      description: >-
        Values from Secrets of this namespace, each under the name that it has in data; needs version
        2.6.0 or newer.
      type: object
      additionalProperties:
        $ref: InitValue
    allowFailure:
      description: >-
        true goes on when the call fails; without it, a failure stops the initialisation, which starts again
        once you have corrected the request.
      type: boolean
    auditDevice:
      description: Device to enable; needed for, and only for, paths under sys/audit/.
      type: object
      required: [type]
      x-kubernetes-validations:
      - rule: >-
          self.type == 'file' || !has(self.fileOptions)
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: only a device of type file takes fileOptions; change type or remove the block
        fieldPath: .fileOptions
      - rule: >-
          self.type == 'http' || !has(self.httpOptions)
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: only a device of type http takes httpOptions; change type or remove the block
        fieldPath: .httpOptions
      - rule: >-
          self.type == 'syslog' || !has(self.syslogOptions)
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: only a device of type syslog takes syslogOptions; change type or remove the block
        fieldPath: .syslogOptions
      - rule: >-
          self.type == 'socket' || !has(self.socketOptions)
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: only a device of type socket takes socketOptions; change type or remove the block
        fieldPath: .socketOptions
      - rule: >-
          self.type != 'file' || has(self.fileOptions)
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: type file needs fileOptions.filePath
        fieldPath: .fileOptions
      - rule: >-
          self.type != 'http' || has(self.httpOptions)
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: type http needs httpOptions.uri
        fieldPath: .httpOptions
      properties:
        type:
          description: >-
            Kind of device: file, socket or http. The type syslog cannot work, because the servers' container
            has no syslog.
          type: string
          enum: [file, syslog, socket, http]
        description:
          description: Free text that OpenBao shows beside the device.
          type: string
        fileOptions:
          $ref: AuditFile
        httpOptions:
          description: Settings of a device of type http.
          type: object
          required: [uri]
          properties:
            uri:
              description: >-
                URL that every record is posted to, for example
                https://collector.example.com/audit.
              type: string
              minLength: 1
            headers:
              description: >-
                Request headers, each with a list of values, for example X-Source: ["openbao"].
              type: object
              additionalProperties:
                description: Any JSON value.
                nullable: true
                x-kubernetes-preserve-unknown-fields: true
        socketOptions:
          $ref: AuditSocket
        syslogOptions:
          $ref: AuditSyslog
    authMethod:
      description: Auth method to enable; needed for, and only for, paths under sys/auth/.
      type: object
      required: [type]
      properties:
        type:
          description: Type of the method, for example kubernetes, jwt or userpass.
          type: string
          minLength: 1
        description:
          description: Free text that OpenBao shows beside the mount.
          type: string
        config:
          description: 'Settings of the mount as text, for example default_lease_ttl: 1h.'
          type: object
          additionalProperties:
            description: Value of this setting.
            type: string
    secretEngine:
      description: Secret engine to enable; needed for, and only for, paths under sys/mounts/.
      type: object
      required: [type]
      properties:
        type:
          description: Type of the engine, for example kv, pki or transit.
          type: string
          minLength: 1
        description:
          description: Free text that OpenBao shows beside the mount.
          type: string
        options:
          description: 'Options of the engine as text, for example version: "2" for kv.'
          type: object
          additionalProperties:
            description: Value of this option.
            type: string
    policy:
      description: Policy to write; needed for, and only for, paths under sys/policies/.
      type: object
      required: [policy]
      properties:
        policy:
          description: Text of the policy in HCL or JSON.
          type: string
          minLength: 1
    data:
      description: >-
        Body of the call for all other paths; it is stored in clear text, so it must hold no
        secrets.
      type: object
      additionalProperties:
        description: Any JSON value.
        nullable: true
        x-kubernetes-preserve-unknown-fields: true

InitValue:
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
