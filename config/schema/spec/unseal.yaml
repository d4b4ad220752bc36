# The choice of the seal, and the static, Transit and plugin seals.

Unseal:
  description: >-
    How the servers unseal themselves; absent means type static with a key that the operator makes.
  type: object
  x-kubernetes-validations:
  - rule: >-
      self.type != 'awskms' || has(self.awskms)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: type awskms needs the block awskms
    fieldPath: .awskms
  - rule: >-
      self.type != 'gcpckms' || has(self.gcpCloudKMS)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: type gcpckms needs the block gcpCloudKMS
    fieldPath: .gcpCloudKMS
  - rule: >-
      self.type != 'azurekeyvault' || has(self.azureKeyVault)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: type azurekeyvault needs the block azureKeyVault
    fieldPath: .azureKeyVault
  - rule: >-
      self.type != 'transit' || has(self.transit)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: type transit needs the block transit
    fieldPath: .transit
  - rule: >-
      self.type != 'kmip' || has(self.kmip)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: type kmip needs the block kmip
    fieldPath: .kmip
  - rule: >-
      self.type != 'ocikms' || has(self.ocikms)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: type ocikms needs the block ocikms
    fieldPath: .ocikms
  - rule: >-
      self.type != 'pkcs11' || has(self.pkcs11)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: type pkcs11 needs the block pkcs11
    fieldPath: .pkcs11
  - rule: >-
      self.type != 'kms' || has(self.kms)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: type kms needs the block kms
    fieldPath: .kms
  - rule: >-
      self.type == 'static' || !has(self.static)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block static belongs to type static; remove it or change type
    fieldPath: .static
  - rule: >-
      self.type == 'awskms' || !has(self.awskms)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block awskms belongs to type awskms; remove it or change type
    fieldPath: .awskms
  - rule: >-
      self.type == 'gcpckms' || !has(self.gcpCloudKMS)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block gcpCloudKMS belongs to type gcpckms; remove it or change type
    fieldPath: .gcpCloudKMS
  - rule: >-
      self.type == 'azurekeyvault' || !has(self.azureKeyVault)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block azureKeyVault belongs to type azurekeyvault; remove it or change type
    fieldPath: .azureKeyVault
  - rule: >-
      self.type == 'transit' || !has(self.transit)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block transit belongs to type transit; remove it or change type
    fieldPath: .transit
  - rule: >-
      self.type == 'kmip' || !has(self.kmip)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block kmip belongs to type kmip; remove it or change type
    fieldPath: .kmip
  - rule: >-
      self.type == 'ocikms' || !has(self.ocikms)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block ocikms belongs to type ocikms; remove it or change type
    fieldPath: .ocikms
  - rule: >-
      self.type == 'pkcs11' || !has(self.pkcs11)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block pkcs11 belongs to type pkcs11; remove it or change type
    fieldPath: .pkcs11
  - rule: >-
      self.type == 'kms' || !has(self.kms)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block kms belongs to type kms; remove it or change type
    fieldPath: .kms
  properties:
    type:
      $valueFeatures:
        awskms: aws-kms
        pkcs11: pkcs11
        gcpckms: other-seals
        azurekeyvault: other-seals
        kmip: other-seals
        ocikms: other-seals
        kms: other-seals
      description: >-
        How the servers unseal themselves; static (the default) keeps the key in a Secret.
      type: string
      default: static
      enum: [static, awskms, gcpckms, azurekeyvault, transit, kmip, ocikms, pkcs11, kms]
    static:
      $ref: StaticSeal
    transit:
      $ref: TransitSeal
    awskms:
      $ref: AwsSeal
      $feature: aws-kms
    azureKeyVault:
      $ref: AzureSeal
      $feature: other-seals
    gcpCloudKMS:
      $ref: GcpSeal
      $feature: other-seals
    kmip:
      $ref: KmipSeal
      $feature: other-seals
    ocikms:
      $ref: OciSeal
      $feature: other-seals
    pkcs11:
      $ref: Pkcs11Seal
      $feature: pkcs11
    kms:
      $ref: PluginSeal
      $feature: other-seals
    credentialsSecretRef:
      $ref: SecretRef
      description: >-
        Secret in the same namespace with what the seal needs (for example AWS_ACCESS_KEY_ID,
        credentials.json, token, BAO_HSM_PIN); its keys are also files under /etc/bao/seal-creds. Absent
        means workload identity.

StaticSeal:
  description: >-
    Settings of type static; absent means the key that the operator keeps in Secret
    <cluster>-unseal-key.
  type: object
  properties:
    currentKey:
      description: >-
        Where the server reads the key; absent means file:///etc/bao/unseal/key. Any other place is refused.
      type: string
    currentKeyID:
      description: >-
        Name of the key. Changing it rotates the key while the servers keep serving; absent means the operator
        chooses the name.
      type: string
    previousKeySecretRef:
      $ref: LocalSecretRef
      description: >-
        Secret in the same namespace with an earlier seal key in its entry "key". The servers can then also
        decrypt data with that key, so that an old snapshot can be restored; absent means the key before the
        last rotation.
      properties:
        name:
          description: Name of the Secret; empty counts as absent.
    previousKeyID:
      description: Name that this key had when the data was sealed with it.
      type: string

TransitSeal:
  description: 'Settings of type transit: the Transit engine of another OpenBao.'
  type: object
  required: [address, keyName, mountPath]
  properties:
    address:
      description: URL of the other OpenBao, for example https://bao.example.com:8200.
      type: string
      minLength: 1
    keyName:
      description: Name of the transit key, for example autounseal.
      type: string
      minLength: 1
    mountPath:
      description: Mount of the transit engine, for example transit/.
      type: string
      minLength: 1
    namespace:
      description: Namespace of the mount; absent means the root namespace.
      type: string
    token:
      description: Token in clear text; prefer key token of credentialsSecretRef.
      type: string
    disableRenewal:
      description: true leaves renewal of the token to someone else.
      type: boolean
    tlsCACert:
      description: >-
        File with the CA of the other server; with credentialsSecretRef, /etc/bao/seal-creds/ca.crt.
      type: string
    tlsClientCert:
      description: File with a client certificate.
      type: string
    tlsClientKey:
      description: File with the key of the client certificate.
      type: string
    tlsServerName:
      description: Name to expect in the certificate of the other server.
      type: string
    tlsSkipVerify:
      description: true accepts any certificate; refused for Hardened clusters.
      type: boolean

PluginSeal:
  description: 'Settings of type kms: a seal that a plugin provides.'
  type: object
  required: [pluginName]
  properties:
    pluginName:
      description: Name of an entry of plugins with type kms.
      type: string
      minLength: 1
      maxLength: 253
    config:
      description: >-
        Settings of the plugin as text; keep secrets in files of credentialsSecretRef and give their
        paths here.
      type: object
      maxProperties: 64
      additionalProperties:
        description: Value of this setting.
        type: string
