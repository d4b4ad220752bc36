title: Standby
reasons:
  Following:
    under: [Standby=True]
    means: This cluster is the [standby](../operations/standby.md).
  Leading:
    under: [Standby=False]
    means: This cluster is the primary.
  ClusterIsStandby:
    under: [OpenBaoRestore]
    means: A standby gets its data from its primary, so it takes no restore. Nothing has changed.
    do: Restore the primary, which the message names.
  JoiningPrimary:
    under: [Standby=True, Reconciling=True, Ready=False]
    means: &JoiningPrimary The servers join the primary, or the votes move between the sites.
  SwitchingOver:
    under: [Standby=True, Reconciling=True, Ready=False, OpenBaoRestore]
    means: *JoiningPrimary
  StandbyPhase:
    under: [Event]
    means: The cluster has another role, or the standby another version.
  PrimaryUnreachable:
    under: [Degraded=True, Available=False, Ready=False]
    means: No server of the peer answers as leader. The link may be cut, or the primary gone.
    do: >-
      Check the link, and the name and CA in `spec.standby.peer`. Only if the primary is gone,
      [promote the standby](../operations/standby.md#promote-the-standby). If this site has rejoined the other, and that one
      leads no more, [recover the site whose data you keep](../operations/standby.md#the-old-primary-returns).
  StandbyLagging:
    under: [Degraded=True, Available=False, Ready=False]
    means: The standby is more than `spec.standby.maxLagSeconds` behind.
    do: Check port 8201 from the primary's servers to the standby's.
  StandbyMissing:
    under: [Degraded=True]
    means: The primary has no standby in Raft, or cannot reach it. It serves as usual.
  StandbyBlocked:
    under: [Degraded=True]
    means: A Secret is missing, the version is too old, a server does not join, or `spec.standby` was removed.
    do: Make the edit in the message. If a server does not join, read its log, and delete its pod if `spec.standby.peer` was wrong when it started.
  StandbyLoginRefused:
    under: [Degraded=True]
    means: OpenBao does not accept this site's operator.
    do: Put an administrator's token into the Secret of `spec.standby.tokenSecretRef`.
  SitesDiverged:
    under: [Degraded=True, Stalled=True]
    blocks_ready: true
    means: The peer leads a Raft cluster without these servers, as after a promotion, or after the primary came back from a survivor or a snapshot. Or the primary came back from a backup of its volumes, and the standby had later writes.
    do: >-
      [Rejoin](../operations/standby.md#the-old-primary-returns) the site whose writes you give up. To keep the writes of a
      standby, [promote it first](../operations/standby.md#the-primary-loses-its-data).
  SwitchOverRefused:
    under: [Event]
    means: A switch-over or rejoin could not begin, or a rejoin was taken back because the other site no longer led. No data has changed.
    do: Remove the cause and ask again. To dismiss the notice, remove the annotation of the request.
  StandbyNotUpgraded:
    under: [Upgrading=False, Degraded=True, Event]
    means: The standby runs an earlier version than the upgrade's target, and could never lead again.
    do: Upgrade the standby, then retry.
