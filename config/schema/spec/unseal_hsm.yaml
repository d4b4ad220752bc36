# Seals whose key is in an HSM or a KMIP server.

KmipSeal:
  description: >-
    Settings of type kmip. Use either endpoint and the fields that need it, or the older field address and the
    fields that belong to it.
  type: object
  x-kubernetes-validations:
  - rule: >-
      has(self.endpoint) != has(self.address)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: set endpoint or its older form address, and only one of them
    fieldPath: .endpoint
  - rule: >-
      !has(self.endpoint) || (has(self.kmsKeyID) && has(self.clientCert) && has(self.clientKey))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: endpoint needs kmsKeyID, clientCert and clientKey beside it
    fieldPath: .endpoint
  - rule: >-
      !has(self.endpoint) || !(has(self.certificate) || has(self.key) || has(self.tlsServerName) ||
      has(self.tlsSkipVerify))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: >-
      certificate, key, tlsServerName and tlsSkipVerify belong to the older address; with endpoint
      use clientCert, clientKey and serverName
    fieldPath: .endpoint
  - rule: >-
      !has(self.address) || !(has(self.kmsKeyID) || has(self.clientCert) || has(self.clientKey) ||
      has(self.serverName) || has(self.timeout) || has(self.encryptAlg) || has(self.tls12Ciphers))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: >-
      kmsKeyID, clientCert, clientKey, serverName, timeout, encryptAlg and tls12Ciphers need
      endpoint instead of address
    fieldPath: .address
  properties:
    endpoint:
      description: host:port of the KMIP server, for example kmip.example.com:5696.
      type: string
      minLength: 1
    kmsKeyID:
      description: Unique identifier of the key on the KMIP server; needed with endpoint.
      type: string
      minLength: 1
    clientCert:
      description: File with the client certificate; needed with endpoint.
      type: string
      minLength: 1
    clientKey:
      description: File with the key of the client certificate; needed with endpoint.
      type: string
      minLength: 1
    caCert:
      description: File with the CA of the KMIP server.
      type: string
    serverName:
      description: Name to expect in the certificate of the KMIP server.
      type: string
    timeout:
      description: Seconds one request may take, for example 10; absent leaves the default of OpenBao.
      type: integer
      format: int32
      minimum: 1
    encryptAlg:
      description: Algorithm of the key.
      type: string
      enum: [AES_GCM, RSA_OAEP_SHA256, RSA_OAEP_SHA384, RSA_OAEP_SHA512]
    tls12Ciphers:
      description: Cipher suites allowed for TLS 1.2.
      type: string
    disabled:
      description: true keeps the block but does not use it, as a seal migration asks for.
      type: boolean
    address:
      description: Older form of endpoint.
      type: string
      minLength: 1
    certificate:
      description: Older form of clientCert; only with address.
      type: string
    key:
      description: Older form of clientKey; only with address.
      type: string
    tlsServerName:
      description: Older form of serverName; only with address.
      type: string
    tlsSkipVerify:
      description: true accepts any certificate; refused for Hardened clusters; only with address.
      type: boolean

Pkcs11Seal:
  description: 'Settings of type pkcs11: a hardware security module.'
  type: object
  required: [lib]
  x-kubernetes-validations:
  - rule: >-
      (has(self.slot) && self.slot != '') || (has(self.tokenLabel) && self.tokenLabel != '')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: set slot or tokenLabel to name the token
    fieldPath: .slot
  - rule: >-
      has(self.keyLabel) || (has(self.keyID) && self.keyID != '')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: needs keyLabel or keyID to name the key
    fieldPath: .keyLabel
  properties:
    lib:
      description: >-
        File of the PKCS#11 library of the vendor inside the image, for example
        /usr/lib/softhsm/libsofthsm2.so.
      type: string
      minLength: 1
    slot:
      description: Slot number of the token, for example 0; set slot or tokenLabel.
      type: string
    tokenLabel:
      description: Label of the token, for example openbao; set slot or tokenLabel.
      type: string
    pin:
      description: PIN in clear text; prefer key BAO_HSM_PIN of credentialsSecretRef.
      type: string
    keyLabel:
      description: Label of the key, for example openbao-seal; needed unless keyID is set.
      type: string
      minLength: 1
    keyID:
      description: >-
        Identifier of the key, as hexadecimal digits, for example 0x01; may replace keyLabel.
      type: string
    hmacKeyLabel:
      description: Label of the HMAC key, for mechanisms that need one; older servers only.
      type: string
    mechanism:
      description: >-
        Mechanism by name or number, for example CKM_AES_GCM; absent means the best one for the key.
      type: string
    generateKey:
      description: true creates the key when it does not exist; older servers only.
      type: boolean
    rsaEncryptLocal:
      description: true does RSA encryption outside the module; older servers only.
      type: boolean
    rsaOAEPHash:
      description: Hash of RSA OAEP padding.
      type: string
      enum: [sha1, sha224, sha256, sha384, sha512]
    disableSoftwareEncryption:
      description: true leaves all encryption to the module.
      type: boolean
    disabled:
      description: true keeps the block but does not use it, as a seal migration asks for.
      type: boolean
    runtime:
      $ref: Pkcs11Runtime

Pkcs11Runtime:
  description: Environment variables and paths that the vendor's library needs.
  type: object
  properties:
    libraryPath:
      description: Directory added to LD_LIBRARY_PATH of the server.
      type: string
    env:
      description: Environment variables whose value is a key of credentialsSecretRef.
      type: array
      maxItems: 16
      items:
        $ref: Pkcs11Variable
    fileEnv:
      description: >-
        Environment variables whose value is the path of a mounted key of credentialsSecretRef.
      type: array
      maxItems: 16
      items:
        $ref: Pkcs11Variable
        properties:
          secretKey:
            description: Key of credentialsSecretRef whose file is meant, for example hsm.conf.

Pkcs11Variable:
  description: One variable.
  type: object
  required: [name, secretKey]
  properties:
    name:
      description: Name of the environment variable, for example HSM_CONFIG.
      type: string
      pattern: ^[A-Za-z_][A-Za-z0-9_]*$
      minLength: 1
      maxLength: 256
    secretKey:
      description: Key of credentialsSecretRef that holds the value, for example hsm-config.
      type: string
      pattern: ^[-._A-Za-z0-9]+$
      minLength: 1
      maxLength: 253
