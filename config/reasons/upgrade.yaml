title: Upgrades
reasons:
  Upgrading:
    under: [Reconciling=True]
    means: An upgrade is under way.
  UpgradePending:
    under: [Upgrading=False, Reconciling=True, Event]
    means: An upgrade has not begun. The message says [what it waits for](../operations/waiting.md).
  UpgradeNeedsQuorum:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: A rolling upgrade of two servers does not begin, because one server alone has no quorum. Nothing has changed.
    do: Set `spec.replicas` to 3, or `spec.upgrade.strategy` to `BlueGreen`. The upgrade then begins by itself.
  UpgradePaused:
    under: [Upgrading=True]
    means: The upgrade and its deadlines wait for `spec.paused` or an invalid field.
  UpgradeInProgress:
    under: [OpenBaoRestore, Event, status.backup]
    means: An upgrade delays a backup or prevents a restore. As an Event, it announces a risk, such as the point of no return.
  InvalidVersion:
    under: [Upgrading=False, Degraded=True]
    needs_other_version: true
    recovery: docs/recovery/upgrade-refused.md
    means: "`spec.version` is not `MAJOR.MINOR.PATCH`."
    do: Write `2.7.2`, not `2.7` or `latest`.
  DowngradeBlocked:
    under: [Upgrading=False, Degraded=True, Ready=False, Stalled=True]
    needs_other_version: true
    recovery: docs/recovery/upgrade-refused.md
    means: The target is older than the running version and could not read the data.
    do: Revert it, or restore a snapshot of that version into a new cluster.
  VersionStep:
    under: [status.upgrade]
    means: The upgrade skips a minor version or changes the major one. This is only a warning.
  ForwardingBroken:
    under: [Upgrading=False, Degraded=True]
    needs_other_version: true
    recovery: docs/recovery/upgrade-refused.md
    means: &ForwardingBroken Servers of the two versions cannot forward requests to each other.
    do: &ForwardingBroken-do Use a rolling upgrade [to 2.7](../operations/rolling-upgrade.md#from-25).
  BlueGreenVersionIncompatible:
    under: [Upgrading=False, Degraded=True]
    needs_other_version: true
    recovery: docs/recovery/upgrade-refused.md
    means: *ForwardingBroken
    do: *ForwardingBroken-do
  ClusterNotReady:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: For two minutes a server was not Ready, unsealed, voting and following, or autopilot was unhealthy.
    do: >-
      Repair the named server. The message says whether the upgrade then begins again by itself or needs a retry. If the server's
      image has left the registry, point `spec.image` at a copy: that server gets it at once, the others in turn.
  StorageNotReady:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: A volume is unbound, being deleted or nearly full.
    do: Free or grow it.
  ExecutorLoginFailed:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: The operator cannot log in to ask who leads and follows.
    do: >-
      With `selfInit.oidc`, check role `openbao-operator` of `jwt-operator`. Otherwise put a token into Secret `NAME-root-token` (key
      `token`, label `openbao.org/cluster=NAME`) for the upgrade.
  SealRemoved:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: The target lacks the seal, so no server would start.
    do: Change the seal or install its plugin first.
  SealPluginFirst:
    under: [status.upgrade]
    means: The servers restart with the seal's plugin before the upgrade.
  MountsRemoved:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: A mount would answer 404 for good after the upgrade; see `checks`.
    do: >-
      [Move it to the external plugin](../operations/plugins.md#a-new-version-of-a-plugin), with `spec.configuration.plugin.autoRegister:
      true`, and tune the mount to its version. Or disable it.
  ConfigKeyRemoved:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: The target does not know a configuration key.
    do: Remove it from spec.
  PreflightFailed:
    under: [Upgrading=False, Degraded=True, Ready=False, Stalled=True]
    recovery: docs/recovery/upgrade-refused.md
    means: &PreflightFailed A check could not run, or a request to the servers kept failing.
    do: &PreflightFailed-do >-
      Add the policy line from the message, or run `bao namespace unseal` or `bao namespace unlock` for the namespace that it names. Skip
      `MountsSupported` only if `bao auth list` and `bao secrets list` show none of the named types in any namespace, and `PluginsMatch`
      only if `bao plugin list` shows no plugin of `spec.plugins` in that version.
  LeaderNotPlaced:
    under: [Upgrading=False, Degraded=True]
    means: *PreflightFailed
    do: *PreflightFailed-do
  PreUpgradeBackupFailed:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: The snapshot lacks a Secret or failed three times. The message has the backup's reason.
    do: >-
      Fix that and retry, or set `spec.upgrade.preUpgradeSnapshot: false`. No server was changed.
  ImagePullFailed:
    under: [Upgrading=False, Degraded=True]
    means: The target image cannot be pulled or does not start. No server was changed.
    do: Correct `spec.version`, `spec.image` or the credentials.
  OperationLockLost:
    under: [Upgrading=False, Degraded=True]
    means: Something took the lock, such as a forced restore.
    do: Let it finish, and check the cluster.
  TemplateNotRendered:
    under: [Upgrading=False, Degraded=True]
    means: The StatefulSet did not get the target within two minutes.
    do: Fix what Degraded names.
  StepDownFailed:
    under: [Upgrading=False, Degraded=True, Event]
    means: A leader still leads after several step-downs.
    do: Check the pods with `openbao.org/component=upgrade`, and step down by hand.
  StepDownTimeout:
    under: [Upgrading=False, Degraded=True, Event]
    means: A step-down Job did not finish within a minute.
    do: Check its pod's scheduling, image and quota.
  PodNotReady:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/green-does-not-start.md
    means: >-
      A pod of the new version cannot start, or was not Ready within ten minutes. While `wayBack` is `Open`, a rolling upgrade reverts
      it.
    do: Fix the error in the message, or go back.
  HealthCheckFailed:
    under: [Upgrading=False, Degraded=True]
    recovery: docs/recovery/green-does-not-start.md
    means: A server is sealed, unresponsive, uninitialized, no voter, or of another version.
    do: Check `bao status`, the seal key, certificates and network.
  NotFollowing:
    under: [Upgrading=False, Degraded=True, Ready=False, Event]
    recovery: docs/recovery/green-does-not-follow.md
    means: A server receives no commits, or in an upgrade is over 100 entries behind.
    do: Check port 8201, its log and the leader's.
  NotConverged:
    under: [Upgrading=False, Degraded=True]
    means: Five minutes after the last update, the StatefulSet or a server is not at the target.
    do: Find what else changes them.
  RevertRefused:
    under: [Upgrading=False, Degraded=True]
    means: "`spec.version` was set back, but a server of the new version has led. The cluster stays between both."
    do: >-
      Set the target again, which alone resumes it, or restore a snapshot from before the upgrade.
  VersionMismatch:
    under: [Upgrading=False, Degraded=True, status.backup.restoreTest]
    means: >-
      The target changed during a blue-green upgrade, which is rolled back before the next begins. For a restore test: [the template
      does not fit the snapshot](../operations/drills.md#which-version-the-copy-runs).
  NotDone:
    under: [Upgrading=False, Degraded=True]
    means: A request kept failing.
    do: Fix the error in the message.
  PhaseUnknown:
    under: [Upgrading=False, Degraded=True, Ready=False, Stalled=True]
    means: Another operator or a newer release began the upgrade, so it is left alone.
    do: "Let that one finish: run the newer release, or [give the clusters back](../takeover.md#the-way-back)."
  UpgradeStarted:
    under: [Event]
    means: &UpgradeStarted An upgrade began, finished or stopped.
  UpgradeComplete:
    under: [Event]
    means: *UpgradeStarted
  UpgradeFailed:
    under: [Event]
    means: *UpgradeStarted
  ServerUpgraded:
    under: [Event]
    means: A server runs the target and follows the leader.
  UpgradeReplacesPods:
    under: [Event]
    means: Pods are replaced instead of updated in place.
  UpgradeRetargeted:
    under: [Event]
    means: &UpgradeRetargeted Spec now asks for another target, or for the running version.
  UpgradeAbandoned:
    under: [Event]
    means: *UpgradeRetargeted
  UpgradeTakenUp:
    under: [Event]
    means: The operator continues an unfinished upgrade that it found.
  RollingRetryAccepted:
    under: [Event]
    means: &RollingRetryAccepted A retry begins.
  UpgradeRetryAccepted:
    under: [Event]
    means: *RollingRetryAccepted
  RollingRetryRequested:
    under: [Event]
    means: &RollingRetryRequested A request does not apply now and had no effect.
  UpgradeRequestAcknowledged:
    under: [Event]
    means: *RollingRetryRequested
  PreflightOverridden:
    under: [Event]
    means: "`spec.upgrade.skipChecks` overrides a check."
  PreUpgradeSnapshotJobCreated:
    under: [Event]
    means: &PreUpgradeSnapshotJobCreated An attempt at the snapshot began, was repeated, succeeded or failed.
  PreUpgradeSnapshotRetry:
    under: [Event]
    means: *PreUpgradeSnapshotJobCreated
  PreUpgradeSnapshotCompleted:
    under: [Event]
    means: *PreUpgradeSnapshotJobCreated
  PreUpgradeSnapshotFailed:
    under: [Event]
    means: *PreUpgradeSnapshotJobCreated
