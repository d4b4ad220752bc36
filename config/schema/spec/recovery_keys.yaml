# Shares of the recovery key and their recipients.

RecoveryKeys:
  description: Recovery keys of a self-initialised cluster, for people.
  type: object
  properties:
    initial:
      description: Recovery keys made at the first start, each encrypted for one person.
      type: object
      required: [recipients, shares, threshold]
      x-kubernetes-validations:
      - rule: >-
          self.threshold <= self.shares
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: must not be greater than shares
        fieldPath: .threshold
      - rule: >-
          self.recipients.size() == self.shares
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: must hold exactly as many entries as shares says
        fieldPath: .recipients
      properties:
        shares:
          description: Number of shares, from 1 to 255.
          type: integer
          format: int32
          minimum: 1
          maximum: 255
        threshold:
          description: Shares that together allow a recovery; at most shares.
          type: integer
          format: int32
          minimum: 1
          maximum: 255
        recipients:
          description: One person for each share.
          type: array
          minItems: 1
          maxItems: 255
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [name]
          items:
            $ref: Recipient

Recipient:
  description: One recipient.
  type: object
  required: [name, pgpPublicKey]
  properties:
    name:
      description: Name of the recipient, unique in the list, for example alice.
      type: string
      pattern: ^[A-Za-z0-9][A-Za-z0-9_.-]*$
      minLength: 1
      maxLength: 64
    fingerprint:
      description: >-
        Fingerprint of the OpenPGP key as 40 or 64 hexadecimal digits without spaces, for
        example 0123456789abcdef0123456789abcdef01234567.
      type: string
      pattern: ^([0-9A-Fa-f]{40}|[0-9A-Fa-f]{64})$
      maxLength: 64
    pgpPublicKey:
      description: OpenPGP public key, binary form in base64.
      type: string
      minLength: 1
      maxLength: 65536
