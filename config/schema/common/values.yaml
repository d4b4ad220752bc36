# Values and references that many features use.

ServerDuration:
  type: string
  pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
  maxLength: 64
  x-kubernetes-validations:
  - rule: >-
      self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds

Duration:
  type: string
  pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
  maxLength: 64
  x-kubernetes-validations:
  - rule: >-
      self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: must be a duration of numbers with the units h, m or s, for example 30s, 5m or 720h

Quantity:
  pattern: >-
    ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
  x-kubernetes-preserve-unknown-fields: true

ClaimSize:
  anyOf:
  - type: integer
  - type: string
  x-kubernetes-int-or-string: true
  pattern: ^[0-9]+(\.[0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$
  minLength: 1
  maxLength: 32
  x-kubernetes-validations:
  - rule: >-
      isQuantity(string(self)) && quantity(string(self)).isGreaterThan(quantity('0'))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: must be a Kubernetes quantity greater than zero, for example 10Gi
  - rule: >-
      !isQuantity(string(self)) || !isQuantity(string(oldSelf)) ||
      quantity(string(self)).compareTo(quantity(string(oldSelf))) >= 0
      || self == oldSelf
    message: 'volumes cannot shrink: keep the present size or ask for more'

SecretRef:
  type: object
  x-kubernetes-map-type: atomic
  properties:
    name:
      description: Name of the Secret; empty counts as absent.
      type: string
      default: ''
    namespace:
      description: Has no effect; the Secret is in the namespace of this object.
      type: string

LocalSecretRef:
  description: One Secret.
  type: object
  x-kubernetes-map-type: atomic
  properties:
    name:
      description: Name of a Secret of type kubernetes.io/dockerconfigjson.
      type: string
      default: ''

Conditions:
  type: array
  x-kubernetes-list-type: map
  x-kubernetes-list-map-keys: [type]
  items:
    $ref: Condition

Condition:
  description: One condition.
  type: object
  required: [lastTransitionTime, message, reason, status, type]
  properties:
    type:
      description: What the condition is about, in CamelCase.
      type: string
      pattern: >-
        ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
      maxLength: 316
    status:
      description: True, False or Unknown.
      type: string
      enum: ['True', 'False', Unknown]
    reason:
      description: One CamelCase word that says why.
      type: string
      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
      minLength: 1
      maxLength: 1024
    message:
      description: One sentence for a person; may be empty.
      type: string
      maxLength: 32768
    lastTransitionTime:
      description: When status last changed.
      type: string
      format: date-time
    observedGeneration:
      description: metadata.generation that the condition was computed from.
      type: integer
      format: int64
      minimum: 0

Failure:
  type: object
  nullable: true
  properties:
    reason:
      description: One CamelCase word for the error.
      type: string
    message:
      description: What went wrong, as a sentence.
      type: string
    at:
      description: When it was seen.
      type: string
      format: date-time
