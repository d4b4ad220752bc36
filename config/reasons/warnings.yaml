title: Warnings from inside OpenBao
reasons:
  LeasesGrowing:
    under: [Warnings=True, Event]
    means: "[Leases keep growing](../operations/warnings.md#leases), and at this rate they fill the leader's memory within a week."
    do: Run `kubectl baokeeper leases NAME`, and stop the client that it names.
  TooManyLeases:
    under: [Warnings=True, Event]
    means: OpenBao has half of the leases that fit into its memory limit, or more than `spec.warnings.leases`.
    do: Run `kubectl baokeeper leases NAME`. If you need them all, raise `spec.resources.limits.memory`.
  IssuerExpiring:
    under: [Warnings=True, Event]
    means: A CA that [a PKI mount](../operations/warnings.md#pki-mounts) uses expires soon, or will soon refuse certificates because they would outlive it.
    do: &new_issuer Give the mount a new issuer, and make that its default.
  IssuerExpired:
    under: [Warnings=True, Event]
    means: That CA has expired.
    do: *new_issuer
  CRLExpiring:
    under: [Warnings=True, Event]
    means: A CRL of a PKI mount expires soon, and OpenBao has not rebuilt it.
    do: &rebuild Run the command in the message, and [keep the CRL fresh](../operations/warnings.md#pki-mounts) from then on.
  CRLExpired:
    under: [Warnings=True, Event]
    means: That CRL has expired. Clients that check it refuse every certificate of its CA.
    do: *rebuild
  SpaceReclaimable:
    under: [Warnings=True, Event]
    means: The leader's database files hold [much unused space](../operations/warnings.md#unused-space), which OpenBao never gives back.
    do: Run `kubectl baokeeper replace NAME`, unless the data will grow again.
  SlowStart:
    under: [Warnings=True, Event]
    means: A server's [last start](../operations/warnings.md#slow-starts) took more than half of the time after which its startup probe kills it.
    do: Raise `spec.probes.startup.failureThreshold`.
  InspectionNotPermitted:
    under: [Warnings=Unknown, Event]
    means: The operator has no login, or its login [lacks a right](../operations/warnings.md#rights) that a check needs. The cluster stays Ready.
    do: Run `kubectl baokeeper create-login NAME`, or turn the check off in `spec.warnings`.
  InspectionFailed:
    under: [Warnings=Unknown, Event]
    means: The leader has not given what a check needs for five minutes, or there are more PKI mounts than the operator reads.
    do: Correct what the message names, or turn the check off in `spec.warnings`.
  NotInspected:
    under: [Warnings=Unknown]
    means: No server leads, or [the checks wait](../operations/waiting.md).
  NoWarnings:
    under: [Warnings=False]
    means: Every earlier warning has ended.
  WarningEnded:
    under: [Event]
    means: The warning that the message names has ended.
