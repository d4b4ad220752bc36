title: Moving in
reasons:
  MovingIn:
    under: [Reconciling=True, Ready=False, OpenBaoRestore]
    means: &MovingIn A [move](../operations/move-in.md) runs, has not begun, or waits for you.
  MovePending:
    under: [MovingIn=False]
    means: *MovingIn
  MovePaused:
    under: [MovingIn=True]
    means: *MovingIn
  OldServersSecretMissing:
    under: [Degraded=True]
    means: A Secret of `spec.moveFrom` is missing.
  OldServersAway:
    under: [Degraded=True, Ready=False, Event]
    means: An old server is unreachable or sealed, or has another CA.
  OldTokenRefused:
    under: [Degraded=True]
    means: The token has expired or lacks rights.
    do: Put another into the Secret.
  OldServersUnnamed:
    under: [Degraded=True]
    means: The addresses do not match [Raft's names](../operations/move-in.md#names-and-networks).
  MoveVolumeLost:
    under: [Degraded=True, Stalled=True, Event]
    means: A new server has lost its volume and cannot join again, because it has another seal than the old servers by now. They have all data.
    do: Take the move back with `requests.rollback`, and begin again with `requests.retry`.
  VersionsDiffer:
    under: [Degraded=True, Stalled=True, Event]
    means: &VersionsDiffer The old servers have another version or seal than spec.
    do: &VersionsDiffer-do Use theirs.
  OldServersRunVault:
    under: [Degraded=True, Stalled=True, Event]
    means: The old servers run HashiCorp Vault, whose Raft cluster OpenBao cannot join safely.
    do: Delete this cluster, and use `kubectl baokeeper move`.
  SealsDiffer:
    under: [Degraded=True]
    means: *VersionsDiffer
    do: *VersionsDiffer-do
  UnsealKeysMissing:
    under: [Degraded=True, Event]
    means: &UnsealKeysMissing The Secret has too few unseal keys, or a wrong or outdated one.
    do: &UnsealKeysMissing-do Correct it.
  UnsealKeysRefused:
    under: [Degraded=True, Event]
    means: *UnsealKeysMissing
    do: *UnsealKeysMissing-do
  AuditDevicesDiffer:
    under: [Degraded=True, Event, OpenBaoRestore]
    means: The servers could not use an audit device of the moved or [restored](../operations/audit.md#restores) data.
    do: Make the edit in the message.
  MoveFromRemoved:
    under: [Degraded=True, Event]
    means: "`spec.moveFrom` was removed during the move, which waits. The network stays open to the old servers."
    do: Put it back.
  DeletionDuringMove:
    under: [Degraded=True]
    means: The cluster is being deleted, and the old servers cannot take over again.
    do: "[Decide](../operations/move-in.md#deleting-the-cluster-in-a-move) whether they may stop."
  MakingLogin:
    under: [status.moveIn]
    means: The operator is creating its login.
  AwaitingRelease:
    under: [MovingIn=True, Event]
    means: A new server leads.
    do: Move the clients, then promote again.
  MoveCompleted:
    under: [MovingIn=False, Event]
    means: The old servers have left Raft.
    do: Stop them, revoke the token (`bao token revoke`), and delete its Secret. After a move from a Shamir seal, make new recovery keys with `bao operator rotate-keys -target=recovery`.
  MoveTakenBack:
    under: [MovingIn=False, Event]
    means: The old servers serve as before.
  MoveLeadLost:
    under: [Event]
    means: Votes or leadership returned to the old servers. The operator hands over again.
  MoveOwnSeal:
    under: [Event]
    means: The new servers restart with their own seal.
  MoveStarted:
    under: [Event]
    means: &MoveStarted The move reached this step.
  MovePhase:
    under: [Event]
    means: *MoveStarted
  MovePromotionApproved:
    under: [Event]
    means: *MoveStarted
  MoveHandedOver:
    under: [Event]
    means: *MoveStarted
  MoveReleaseApproved:
    under: [Event]
    means: *MoveStarted
