# Thresholds of the warnings from inside OpenBao.

Warnings:
  description: When the operator warns of leases, PKI mounts, unused space and slow starts. An edit restarts no server.
  type: object
  properties:
    enabled:
      description: false stops all these checks and their requests to OpenBao; absent means true.
      type: boolean
    leases:
      description: >-
        Number of leases that is too many, for example 50000; absent means half of those that fit into
        resources.limits.memory, or 100000 without a limit.
      type: integer
      format: int32
      minimum: 1
    issuerDays:
      description: >-
        Days before a CA of a PKI mount expires, for example 90; absent means 30 days before
        it is likely to stop issuing.
      type: integer
      format: int32
      minimum: 1
      maximum: 3650
    reclaimableMiB:
      description: >-
        Unused space in the leader's database files, for example 4096; absent means 5 % of storage.size, but
        at least 128 and at most 1024.
      type: integer
      format: int32
      minimum: 1
    startPercent:
      description: Share of the startup probe's limit that a start may take, for example 80; absent means 50.
      type: integer
      format: int32
      minimum: 1
      maximum: 100
    ignore:
      description: Checks to leave out, for the whole cluster or for one PKI mount.
      type: array
      maxItems: 64
      x-kubernetes-validations:
      - rule: >-
          self.all(one, !has(one.mount) || one.check == 'Issuers' || one.check == 'CRLs')
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: only the checks Issuers and CRLs take a mount
      items:
        $ref: IgnoredCheck

IgnoredCheck:
  description: One check.
  type: object
  required: [check]
  properties:
    check:
      description: Which check.
      type: string
      enum: [Leases, Issuers, CRLs, Space, Start, Placement]
    mount:
      description: >-
        With Issuers or CRLs, the path of a PKI mount with its OpenBao namespace, for example team/pki; absent
        means every mount.
      type: string
      maxLength: 512
