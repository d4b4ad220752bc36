# Certificates of the servers.

Tls:
  description: TLS of the OpenBao API.
  type: object
  required: [enabled]
  x-kubernetes-validations:
  - rule: >-
      !self.enabled || self.mode != 'ACME' || has(self.acme)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: mode ACME needs acme with at least directoryURL
    fieldPath: .acme
  - rule: >-
      self.mode == 'ACME' || !has(self.acme) || !has(self.acme.sharedCache)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: acme.sharedCache needs mode ACME; remove it or change mode
    fieldPath: .acme
  properties:
    enabled:
      description: >-
        true serves the API over TLS with the certificates that mode names; Hardened clusters need true.
      type: boolean
    mode:
      $valueFeatures: {ACME: acme}
      description: >-
        Who issues certificates: OperatorManaged keeps a CA for the cluster and renews (the default),
        External reads Secrets <cluster>-tls-ca and <cluster>-tls-server that someone else writes, ACME
        lets the servers ask an ACME directory.
      type: string
      default: OperatorManaged
      enum: [OperatorManaged, External, ACME]
    rotationPeriod:
      description: >-
        Remaining lifetime below which the server certificate is issued anew, as a Go duration; the
        default 720h means 30 days before its end. Only with mode OperatorManaged.
      type: string
      default: 720h
      pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
      maxLength: 64
      x-kubernetes-validations:
      - rule: >-
          self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$')
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: must be a duration of numbers with the units h, m or s, for example 720h
      - rule: >-
          !self.matches('^([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+$') || (duration(self) > duration('0s')
          && duration(self) < duration('8760h'))
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: must be longer than 0 and shorter than 8760h, the lifetime of a server certificate
    extraSANs:
      description: >-
        Further names and addresses for the server certificate, for example ["bao.example.com",
        "192.0.2.10"]. Only with mode OperatorManaged.
      type: array
      maxItems: 256
      items:
        description: One DNS name or IP address.
        type: string
        minLength: 1
        maxLength: 253
    publicSecretName:
      description: >-
        Secret with tls.crt and tls.key of a public CA, as cert-manager makes it. Service <cluster>-public
        shows that certificate; among themselves the servers keep using the certificate of tls.mode. It cannot
        be combined with mode ACME.
      type: string
      maxLength: 253
    acme:
      $ref: Acme
      $feature: acme

Acme:
  description: Settings of mode ACME.
  type: object
  required: [directoryURL]
  x-kubernetes-validations:
  - rule: >-
      !(has(self.domain) && has(self.domains) && self.domains.size() > 0)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: set domain or domains, not both; domains is the newer form
    fieldPath: .domain
  properties:
    directoryURL:
      description: >-
        Directory of the ACME service, for example https://acme-v02.api.letsencrypt.org/directory.
      type: string
      minLength: 1
      maxLength: 2048
    domain:
      description: One name to ask for, for example bao.example.com; the older form of domains.
      type: string
      minLength: 1
      maxLength: 253
    domains:
      description: >-
        Names to ask for, for example ["bao.example.com"]; absent means
        <cluster>-acme.<namespace>.svc.
      type: array
      minItems: 1
      maxItems: 100
      items:
        description: One DNS name.
        type: string
        minLength: 1
        maxLength: 253
    email:
      description: >-
        Mail address given to the ACME service, for example security@example.com; absent gives none.
      type: string
    caSecretRef:
      description: >-
        Secret in the same namespace whose key ca.crt holds the CA of the ACME directory's own certificate;
        absent means a public CA.
      type: object
      required: [name]
      properties:
        name:
          description: Name of the Secret.
          type: string
          minLength: 1
          maxLength: 253
    sharedCache:
      description: >-
        ReadWriteMany volume on which all servers keep account and certificates.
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
          self.mode != 'ExistingPVC' || !has(self.storageClassName) || self.storageClassName.size()
          == 0
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: only mode ManagedPVC takes storageClassName; an existing claim keeps its own
        fieldPath: .storageClassName
      properties:
        mode:
          description: >-
            ManagedPVC lets the operator create the claim (size is needed), ExistingPVC uses the
            claim that existingClaimName names.
          type: string
          enum: [ManagedPVC, ExistingPVC]
        existingClaimName:
          description: >-
            Name of a ReadWriteMany claim in the same namespace; only with mode ExistingPVC.
          type: string
          minLength: 1
          maxLength: 253
        size:
          $ref: ClaimSize
          description: >-
            Size of the created claim for the ACME cache, for example 1Gi, which may grow but never
            shrink; only with mode ManagedPVC.
        storageClassName:
          description: >-
            StorageClass of the created claim, which must allow ReadWriteMany; absent means the
            default class; only with mode ManagedPVC.
          type: string
          maxLength: 253
