# What the operator warns of.

WarningsStatus:
  description: >-
    Warnings from inside OpenBao; absent while there are none. It changes only when a threshold is crossed,
    so its figures are those of that moment.
  type: object
  nullable: true
  properties:
    active:
      description: Thresholds that are crossed, the most urgent first.
      type: array
      maxItems: 32
      items:
        $ref: WarningItem
    unchecked:
      description: What the operator cannot read, and why.
      type: array
      maxItems: 8
      items:
        $ref: WarningItem

WarningItem:
  description: One finding.
  type: object
  properties:
    reason:
      description: What was found, for example LeasesGrowing.
      type: string
    subject:
      description: The mount, server or check that it is about; absent where that is unknown.
      type: string
    message:
      description: What was found and what to do, in sentences.
      type: string
    since:
      description: When it was found.
      type: string
      format: date-time
    value:
      description: >-
        The figure that crossed the threshold: leases, leases an hour, bytes, seconds, or the Unix time of an
        expiry.
      type: integer
      format: int64
      minimum: 0
