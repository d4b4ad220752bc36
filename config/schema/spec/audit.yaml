# Audit devices and the volume for their files.

AuditDevices:
  description: Audit devices, at most 32.
  type: array
  maxItems: 32
  x-kubernetes-list-type: map
  x-kubernetes-list-map-keys: [path]
  items:
    $ref: AuditDevice

AuditDevice:
  description: One audit device.
  type: object
  required: [path, type]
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
  properties:
    path:
      description: >-
        Name of the device, unique in the list, for example stdout. Once its settings change, OpenBao
        lists it with a suffix.
      type: string
      minLength: 1
      maxLength: 256
    type:
      description: >-
        Kind of device: file, socket or http. The type syslog cannot work, because the servers' container has
        no syslog.
      type: string
      enum: [file, syslog, socket, http]
    description:
      description: Free text that OpenBao shows beside the device.
      type: string
    fileOptions:
      $ref: AuditFile
    httpOptions:
      $ref: AuditHttp
    socketOptions:
      $ref: AuditSocket
    syslogOptions:
      $ref: AuditSyslog
    options:
      description: >-
        Options of the device by their OpenBao names; they apply only if fileOptions, httpOptions or
        socketOptions sets nothing.
      type: object
      additionalProperties:
        description: Any JSON value.
        nullable: true
        x-kubernetes-preserve-unknown-fields: true

AuditFile:
  description: Settings of a device of type file.
  type: object
  required: [filePath]
  properties:
    filePath:
      description: >-
        File to append to, for example /tmp/audit.log; stdout writes to the container log, and discard drops
        the records.
      type: string
      minLength: 1
    mode:
      description: >-
        Octal file mode, for example "0640"; absent means 0600, "0000" leaves the mode alone.
      type: string

AuditHttp:
  description: Settings of a device of type http.
  type: object
  required: [uri]
  properties:
    uri:
      description: >-
        URL that every record is posted to, for example https://collector.example.com/audit.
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
    headersFrom:
      description: Request headers whose values are in Secrets, at most 8.
      type: array
      maxItems: 8
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items:
        $ref: AuditHeader

AuditHeader:
  description: One header.
  type: object
  required: [name, secretKeyRef]
  properties:
    name:
      description: Name of the header, for example Authorization.
      type: string
      minLength: 1
      maxLength: 128
    secretKeyRef:
      description: >-
        Secret key that holds the header's whole value, without a trailing line break. Servers read it when
        they start.
      type: object
      required: [name, key]
      properties:
        name:
          description: Name of a Secret in the same namespace.
          type: string
          minLength: 1
          maxLength: 253
        key:
          description: Key in that Secret, for example token.
          type: string
          minLength: 1
          maxLength: 253

AuditSocket:
  description: Settings of a device of type socket.
  type: object
  properties:
    address:
      description: >-
        Where to connect: host:port, or the path of a Unix socket; for example
        collector.example.com:9090.
      type: string
    socketType:
      description: Network name, for example tcp, udp or unix; absent means tcp.
      type: string
    writeTimeout:
      $ref: ServerDuration
      description: >-
        Longest time one write may take, for example 2s (the default); 0 means no limit.

AuditSyslog:
  description: >-
    Settings of a device of type syslog. The servers' container has no syslog, so such a device cannot work.
  type: object
  properties:
    facility:
      description: Syslog facility; absent means AUTH.
      type: string
    tag:
      description: Syslog tag; absent means openbao.
      type: string

AuditFileStorage:
  description: Volumes for audit files, so that they outlast the pods.
  type: object
  required: [mode]
  x-kubernetes-validations:
  - rule: >-
      self.mode != 'ManagedPVC' || has(self.size)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: mode ManagedPVC needs size, for example 1Gi
    fieldPath: .size
  - rule: >-
      self.mode != 'ManagedPVC' || !has(self.existingClaimName)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: only mode ExistingPVC takes existingClaimName; remove it or change mode
    fieldPath: .existingClaimName
  - rule: >-
      self.mode != 'ExistingPVC' || has(self.existingClaimName)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: mode ExistingPVC needs existingClaimName, the name of a claim in this namespace
    fieldPath: .existingClaimName
  - rule: >-
      self.mode != 'ExistingPVC' || !has(self.size)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: only mode ManagedPVC takes size; an existing claim keeps its own
    fieldPath: .size
  - rule: >-
      self.mode != 'ExistingPVC' || !has(self.storageClassName) || self.storageClassName.size() == 0
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: only mode ManagedPVC takes storageClassName; an existing claim keeps its own
    fieldPath: .storageClassName
  - rule: >-
      self.mode != 'PerServer' || (has(self.size) && !has(self.existingClaimName))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: mode PerServer needs size, for example 5Gi, and takes no existingClaimName
    fieldPath: .size
  properties:
    mode:
      description: >-
        ManagedPVC creates one ReadWriteMany claim for all servers, ExistingPVC uses the one that existingClaimName
        names. PerServer gives each server a claim of its own, in a new cluster or with a blue-green upgrade.
      type: string
      enum: [ManagedPVC, ExistingPVC, PerServer]
    existingClaimName:
      description: Name of a ReadWriteMany claim in the same namespace; only with mode ExistingPVC.
      type: string
      minLength: 1
      maxLength: 253
    size:
      $ref: ClaimSize
      description: >-
        Size of each created claim, for example 1Gi, which may grow but never shrink; needed with the modes
        ManagedPVC and PerServer.
    storageClassName:
      description: >-
        StorageClass of the created claims, which with mode ManagedPVC must allow ReadWriteMany; absent means
        the default class.
      type: string
      maxLength: 253
    mountPath:
      description: Directory in the pods; the default is /openbao/audit.
      type: string
      default: /openbao/audit
      minLength: 1
      maxLength: 1024
      x-kubernetes-validations:
      - rule: >-
          self.startsWith('/') && self != '/'
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: must be an absolute path below /, for example /openbao/audit
