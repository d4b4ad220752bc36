# Verification of image signatures.

ImagePolicy:
  type: object
  required: [enabled, failurePolicy]
  x-kubernetes-validations:
  - rule: >-
      !self.enabled || (has(self.publicKey) && self.publicKey != '') || (has(self.issuer) && self.issuer
      != '' && has(self.subject) && self.subject != '') || (has(self.issuerRegExp) && self.issuerRegExp
      != '' && has(self.subjectRegExp) && self.subjectRegExp != '')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: >-
      needs publicKey, or issuer and subject, or issuerRegExp and subjectRegExp to know whose signature
      to trust
  - rule: >-
      !self.enabled || (has(self.issuerRegExp) && self.issuerRegExp != '') ==
      (has(self.subjectRegExp) && self.subjectRegExp != '')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: issuerRegExp and subjectRegExp only work together; set both or none
    fieldPath: .issuerRegExp
  properties:
    enabled:
      description: true checks signatures before an image is used.
      type: boolean
    failurePolicy:
      description: >-
        Block (the default) stops before an image that fails the check, Warn writes an Event and goes
        on.
      type: string
      default: Block
      enum: [Warn, Block]
    publicKey:
      description: >-
        Cosign public key as PEM: the content of cosign.pub. It is required, because this release does not
        verify keyless signatures.
      type: string
      maxLength: 16384
    caSecretRef:
      $ref: LocalSecretRef
      description: >-
        Secret in the same namespace with the CA certificates of a private registry, as PEM under ca.crt.
        They are trusted besides those of the system.
      properties:
        name:
          description: Name of the Secret; empty counts as absent.
    issuer:
      description: >-
        OIDC issuer of the signer for keyless verification, which this release refuses; for example
        https://token.actions.githubusercontent.com.
      type: string
      maxLength: 2048
    subject:
      description: >-
        Identity of the signer for keyless verification, which this release refuses; for example
        https://github.com/example/release/.github/workflows/release.yml@refs/heads/main.
      type: string
      maxLength: 2048
    issuerRegExp:
      description: Regular expression in place of issuer; needs subjectRegExp.
      type: string
      maxLength: 2048
    subjectRegExp:
      description: Regular expression in place of subject; needs issuerRegExp.
      type: string
      maxLength: 2048
    ignoreTlog:
      description: >-
        true skips the transparency log, which this release cannot check. Set it together with publicKey.
      type: boolean
      default: false
    imagePullSecrets:
      description: Secrets for the registry that holds the signatures.
      type: array
      items:
        $ref: LocalSecretRef
