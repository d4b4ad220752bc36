# OpenBaoTenant.status.

TenantStatus:
  description: What the operator observed.
  type: object
  properties:
    provisioned:
      description: true once the namespace is prepared.
      type: boolean
    lastError:
      description: Why the namespace is not prepared.
      type: string
    conditions:
      $ref: Conditions
      description: The condition Provisioned says whether the namespace is prepared, and why not.
