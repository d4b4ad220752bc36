title: Blue-green upgrades
reasons:
  ExecutorRoleMissing:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: The Jobs that move votes have no JWT role.
    do: "[Create one](../operations/blue-green.md#what-executor-jobs-may-do)."
  NoRoomForGreen:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/no-room-for-green.md
    means: A quota or the nodes cannot hold twice the servers. The message says what is missing.
  GreenNameTaken:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/no-room-for-green.md
    means: A StatefulSet, pod or PVC has Green's name, often from an earlier attempt. Green never starts on existing data.
  GreenNotReady:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/green-does-not-start.md
    means: Green was not Ready within ten minutes.
  GreenPodBroken:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/green-does-not-start.md
    means: A Green pod cannot pull its image or crashes repeatedly. The attempt ends at once.
  GreenNotJoined:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/green-does-not-follow.md
    means: A new server has not joined Raft after five minutes.
  GreenNotSynced:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/green-does-not-follow.md
    means: The new servers did not stay caught up for `verification.minSyncDuration` within a further 30 minutes.
  NotInRaft:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/green-does-not-follow.md
    means: Somebody, or autopilot, removed a Green server from Raft.
  ValidationHookRunning:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/validation-hook.md
    means: The hook outlasted phase Syncing.
    do: Keep its `timeoutSeconds` well below 30 minutes.
  ValidationHookFailed:
    under: [Upgrading=False, Degraded=True, Event]
    recovery: docs/recovery/validation-hook.md
    means: The hook exited non-zero or timed out. The upgrade stops, or rolls back with `autoRollback.onValidationFailure`.
  ValidationHookUnknown:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/validation-hook.md
    means: >-
      The hook's Job was deleted before its result was seen, or the operator stopped while creating it. It may have run, so it is not
      repeated.
    do: >-
      Retry, which runs it again, or roll back.
  ValidationHookSucceeded:
    under: [Event]
    means: The hook passed.
  AwaitingPromotion:
    under: [Upgrading=True, MovingIn=True, Event]
    recovery: docs/recovery/promotion-waits.md
    means: &AwaitingPromotion The new servers have caught up and wait for you.
    do: &AwaitingPromotion-do Promote them, or roll back.
  BlueGreenHoldEntered:
    under: [Event]
    means: *AwaitingPromotion
    do: *AwaitingPromotion-do
  ExecutorLoginRefused:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/votes-not-moved.md
    means: >-
      The Jobs' role is missing or bound to others, or OpenBao [lacks the current signing
      key](../operations/login.md#when-the-api-servers-signing-keys-change).
    do: >-
      Run `kubectl baokeeper create-login`, or bind the role of `spec.upgrade.jwtAuthRole` to the Job's ServiceAccount. Then retry. A
      rollback needs the same login.
  ExecutorRightsMissing:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/votes-not-moved.md
    means: The Jobs' role lacks [a right](../operations/blue-green.md#what-executor-jobs-may-do).
    do: >-
      Run `kubectl baokeeper create-login`, or add the right to the role of `spec.upgrade.jwtAuthRole`. Then retry. A rollback needs the
      same right.
  VotersNotSettled:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/votes-not-moved.md
    means: A server votes that should not, or autopilot is about to change a vote or does not answer.
  PromotionFailed:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/votes-not-moved.md
    means: Not every new server votes after the Jobs, or after five minutes.
  DemotionFailed:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/votes-not-moved.md
    means: An old server still votes or leads after the Jobs, or after ten minutes.
  TrafficNotMoved:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/blue-does-not-go.md
    means: A client Service does not select Green yet, so no Blue server leaves.
  WorkloadNotOwned:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/blue-does-not-go.md
    means: This cluster does not control Blue's StatefulSet, so it is left alone.
  CleanupFailed:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/blue-does-not-go.md
    means: A Blue server is still in Raft, or has a pod, after 15 minutes.
  RollingBack:
    under: [Upgrading=True, MovingIn=True]
    means: The upgrade or move is being rolled back.
  RollbackRequested:
    under: [Upgrading=False]
    means: You rolled the upgrade back, and Blue serves. The target is not tried again unless you ask.
    do: Set another target, or a new `requests.retry`.
  RollbackRefused:
    under: [Event]
    means: The point of no return has passed.
  BreakGlassRequired:
    under: [Degraded=True]
    means: &BreakGlassRequired A rollback failed, and automation has stopped. Upgrading and `status.breakGlass.reason` say why.
    do: &BreakGlassRequired-do "[Break glass](../operations/blue-green.md#break-glass)."
  BreakGlassEntered:
    under: [Event]
    means: *BreakGlassRequired
    do: *BreakGlassRequired-do
  RollbackConsensusRepairFailed:
    under: [Upgrading=False]
    recovery: docs/recovery/rollback-consensus-repair-failed.md
    means: "Votes and leadership did not return to Blue: the Jobs failed too often, or ten minutes passed."
  RollbackCleanupPeerRemovalFailed:
    under: [Upgrading=False]
    recovery: docs/recovery/rollback-cleanup-peer-removal-failed.md
    means: Green's Raft entries, StatefulSet, pods or volumes were not removed within ten minutes.
  BreakGlassAcknowledged:
    under: [Event]
    means: &BreakGlassAcknowledged "`spec.breakGlassAck` has the right nonce, or a wrong one."
  BreakGlassAckRefused:
    under: [Event]
    means: *BreakGlassAcknowledged
  BlueGreenPhase:
    under: [Event]
    means: &BlueGreenPhase The upgrade reached this step.
  BlueGreenPromotionApproved:
    under: [Event]
    means: *BlueGreenPhase
  TrafficSwitched:
    under: [Event]
    means: *BlueGreenPhase
  RollbackStarted:
    under: [Event]
    means: *BlueGreenPhase
  RollbackCompleted:
    under: [Event]
    means: *BlueGreenPhase
  BlueGreenJobFailed:
    under: [Event]
    means: One attempt of a Job failed.
