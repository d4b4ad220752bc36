title: Restores
reasons:
  Restoring:
    under: [Reconciling=True, Ready=False]
    means: A restore holds the cluster.
  Pending:
    under: [OpenBaoRestore]
    means: The operator has not seen the restore yet.
  ClusterNotFound:
    under: [OpenBaoRestore]
    means: &ClusterNotFound The cluster does not exist, is not initialized, or was deleted.
  ClusterNotInitialized:
    under: [OpenBaoRestore]
    means: *ClusterNotFound
  ClusterGone:
    under: [OpenBaoRestore]
    means: *ClusterNotFound
  NoLogin:
    under: [OpenBaoRestore]
    means: The Job has no [login](../operations/restore.md#what-it-needs).
  RestoreAccountMissing:
    under: [OpenBaoRestore]
    means: The ServiceAccount of `spec.serviceAccountName` does not exist.
  AlreadyRestored:
    under: [OpenBaoRestore, Event]
    means: &AlreadyRestored This restore [was here before](../operations/restore.md#a-restore-that-comes-back) and does not run again.
  RestoreCameBack:
    under: [OpenBaoRestore, Event]
    means: *AlreadyRestored
  RestoreHistoryRefused:
    under: [OpenBaoRestore]
    means: A policy forbids annotating the data PVCs.
  WaitingForPod:
    under: [Event, OpenBaoRestore]
    means: &WaitingForPod >-
      A server is not ready, or servers are restarting. Beforehand a restore waits up to two minutes, unless forced. Afterwards a server
      that stays sealed beside a leader is restarted after 20 s.
    do: &WaitingForPod-do If it lasts, check the named pod.
  VoterHealthUnavailable:
    under: [Event, OpenBaoRestore]
    means: *WaitingForPod
    do: *WaitingForPod-do
  OperationLockOverridden:
    under: [OpenBaoRestore]
    means: &OperationLockOverridden The restore took the lock from the named operation.
    do: &OperationLockOverridden-do Check what became of that one.
  OperationLockOverride:
    under: [Event]
    means: *OperationLockOverridden
    do: *OperationLockOverridden-do
  RestoreLockLost:
    under: [OpenBaoRestore]
    means: Somebody took the lock before the Job was created.
  RestoreRunning:
    under: [OpenBaoRestore]
    means: The Job is running.
  RestoreValidationStarted:
    under: [Event]
    means: &RestoreValidationStarted The restore reached this step.
  RestoreStarted:
    under: [Event]
    means: *RestoreValidationStarted
  RestoreJobCreated:
    under: [Event]
    means: *RestoreValidationStarted
  RestoreCompleted:
    under: [Event]
    means: *RestoreValidationStarted
  RestoreAcknowledged:
    under: [Event]
    means: *RestoreValidationStarted
  RestoreTargetCreated:
    under: [Event]
    means: *RestoreValidationStarted
  RestoreTargetReady:
    under: [Event]
    means: *RestoreValidationStarted
  RestoreTargetDeleted:
    under: [Event]
    means: *RestoreValidationStarted
  PreRestoreSnapshotCompleted:
    under: [Event]
    means: The data from before the restore is stored, so the restore [can be undone](../operations/restore.md#undo-a-restore).
  PreRestoreSnapshotFailed:
    under: [Event]
    means: An attempt at that snapshot failed. After the last one the restore goes on, and cannot be undone.
  RestoreSucceeded:
    under: [OpenBaoRestore]
    means: The servers have the snapshot's data.
  RestoreFailed:
    under: [status.backup.restoreTest, OpenBaoRestore, Event]
    means: The restore failed. The Event's message begins with a finer reason.
    do: Fix that, then delete the restore and create it again.
  RestoreDeleted:
    under: [status.backup.restoreTest, OpenBaoRestore]
    means: Somebody deleted the restore.
  NoSnapshot:
    under: [Job, status.backup.restoreTest]
    means: The store has no snapshot with a manifest that fits `source.select`. A restore test has no good backup to test yet.
    do: For a restore, check `pathPrefix`, the cluster's name and namespace, and the time.
  NewerSnapshotExists:
    under: [Job]
    means: The cluster has taken a newer snapshot than the one that `spec.restoreFrom` asks for. Nothing was sent.
    do: "[Choose the newer one, or approve the loss](../operations/from-a-bucket.md#it-may-stay-in-git)."
  SnapshotsDiverged:
    under: [Job]
    means: The store has snapshots of different data, of [a cluster that began again empty](../recovery/other-data.md) or of the two sites of a standby, so their times do not tell which is right. Nothing was sent.
    do: "[Name the snapshot by its key](../operations/standby.md#backups-of-two-sites)."
  TargetNotEmpty:
    under: [Job]
    means: The restore was created for `spec.restoreFrom`, and the cluster has data by now. Nothing was sent.
  ManifestMissing:
    under: [Job]
    means: &ManifestMissing "`KEY.json` is missing or describes other bytes."
    do: &ManifestMissing-do "[Check the object](../recovery/object-damaged.md)."
  ManifestMismatch:
    under: [Job]
    means: *ManifestMissing
    do: *ManifestMissing-do
  ExpectationFailed:
    under: [Job]
    means: &ExpectationFailed The snapshot does not match `source.expected*`, or no manifest confirms it.
  ExpectationUnverifiable:
    under: [Job]
    means: *ExpectationFailed
  SnapshotTooNew:
    under: [Job]
    means: &SnapshotTooNew The snapshot is, or may be, of a newer minor version than the servers, which could not lead with it.
    do: &SnapshotTooNew-do Upgrade first.
  VersionUnknown:
    under: [Job]
    means: *SnapshotTooNew
    do: *SnapshotTooNew-do
  SealMismatch:
    under: [Job]
    means: The snapshot needs another seal key. Nothing was changed.
    do: >-
      [Give the servers that key](../operations/seals.md#older-snapshots). Forcing it [seals every
      server](../recovery/sealed-by-restore.md). If the snapshot is from before a seal change, set `spec.unseal` back to that seal first. If
      its cluster was lost, [start from that cluster's recovery kit](../recovery/other-data.md).
  SealUnknown:
    under: [Job]
    means: The snapshot does not identify its seal key, so servers take it only with `force`.
  TooLarge:
    under: [Job]
    means: The snapshot exceeds the limit of the Job or the store.
    do: Restore with the message's `source.maxSnapshotSizeBytes`.
  ScratchFull:
    under: [OpenBaoRestore]
    means: &ScratchFull The pod had no [space for the snapshot](../operations/restore.md#room-for-the-snapshot).
  ScratchUnusable:
    under: [OpenBaoRestore]
    means: *ScratchFull
  ScratchEvicted:
    under: [OpenBaoRestore]
    means: *ScratchFull
  UploadTooSlow:
    under: [Job]
    means: >-
      The upload would exceed [the server's timeout](../operations/restore.md#how-long-a-server-waits-for-a-snapshot), so nothing was
      sent.
    do: Restart the servers with the message's command.
  DeadlinePassed:
    under: [OpenBaoRestore]
    means: &DeadlinePassed Download and checks took over 30 minutes (proportionally more above 8 GiB).
    do: &DeadlinePassed-do Check the connection to the store.
  RestorePreparationTooSlow:
    under: [OpenBaoRestore]
    means: *DeadlinePassed
    do: *DeadlinePassed-do
  RestoreJobLost:
    under: [OpenBaoRestore]
    means: &RestoreJobLost The Job was deleted or killed. In phase Failed, it had sent nothing.
    do: &RestoreJobLost-do Try again.
  RestoreReportUnreadable:
    under: [OpenBaoRestore]
    means: *RestoreJobLost
    do: *RestoreJobLost-do
  Ended:
    under: [OpenBaoRestore]
    means: *RestoreJobLost
    do: *RestoreJobLost-do
  AlreadyClaimed:
    under: [Job]
    means: Another pod of the Job may have sent the snapshot.
  OtherExecution:
    under: [Job]
    means: &OtherExecution The restore or the leader's pod changed, or the claim was not stored, so the Job sent nothing.
  NotRunning:
    under: [Job]
    means: *OtherExecution
  RequestReplaced:
    under: [Job]
    means: *OtherExecution
  RequestDeleted:
    under: [Job]
    means: *OtherExecution
  RequestChanged:
    under: [Job]
    means: *OtherExecution
  TargetNotRunning:
    under: [Job]
    means: *OtherExecution
  ClaimNotKept:
    under: [Job]
    means: *OtherExecution
  RestoreNotRestored:
    under: [OpenBaoRestore]
    means: &RestoreNotRestored >-
      The server accepted the snapshot but restored nothing, typically because it lost leadership or its volume was full. One that sealed itself is restarted.
    do: &RestoreNotRestored-do If the server's log says that no space was left, raise `spec.storage.size`. Then try again.
  TargetWasStandby:
    under: [OpenBaoRestore]
    means: *RestoreNotRestored
    do: *RestoreNotRestored-do
  DataUnchanged:
    under: [OpenBaoRestore]
    means: *RestoreNotRestored
    do: *RestoreNotRestored-do
  NoProbe:
    under: [Job]
    means: The Job's login cannot [prove the restore](../operations/restore.md#what-it-needs).
  ClusterMismatch:
    under: [Job]
    means: After the restore, the servers report another cluster ID than the snapshot's.
  RestoreExecutionUnknown:
    under: [OpenBaoRestore, Event]
    means: &RestoreExecutionUnknown Nobody knows whether the data was replaced.
    do: &RestoreExecutionUnknown-do "[Check and decide](../recovery/restore-unknown.md)."
  AwaitingAcknowledgement:
    under: [OpenBaoRestore, Event]
    means: *RestoreExecutionUnknown
    do: *RestoreExecutionUnknown-do
  RestoreUnknown:
    under: [Restoring=True, Degraded=True, Event, status.backup, status.backup.restoreTest]
    means: >-
      A restore's outcome is unknown. For a restore test that only means no proof. For a blocked backup: the operator may not list
      OpenBaoRestores.
    do: "[Decide](../recovery/restore-unknown.md); for a backup, fix the RBAC."
  RestoreHoldOrphaned:
    under: [Restoring=True, Degraded=True, Stalled=True, Event]
    means: The restore that holds the cluster was removed by force.
    do: Check the data, then run `kubectl annotate openbaocluster NAME openbao.org/restore-hold-`.
  MembershipChanged:
    under: [OpenBaoRestore]
    means: A server is not in the Raft configuration after the restore. One that only lacks its vote is [promoted](../operations/votes.md).
    do: Delete PVC `data-POD` and the pod, which rejoins.
  OperatorAccessUnavailable:
    under: [OpenBaoRestore, Event]
    means: The cluster serves, but the restored data lacks the operator's login.
    do: "[Supply one](../operations/restore.md#what-comes-back)."
  Released:
    under: [OpenBaoRestore]
    means: &Released The restore no longer holds the cluster.
  Resumed:
    under: [OpenBaoRestore]
    means: *Released
  Abandoned:
    under: [OpenBaoRestore]
    means: *Released
  TargetStarting:
    under: [OpenBaoRestore]
    means: &TargetStarting The new cluster or its canary pod is starting, or the cluster is being deleted.
  CanaryStarting:
    under: [OpenBaoRestore]
    means: *TargetStarting
  TargetCleanup:
    under: [OpenBaoRestore]
    means: *TargetStarting
  TargetNameTaken:
    under: [OpenBaoRestore]
    means: A cluster of this name exists, or a volume, root token or (if Disposable) CA of an earlier one. It was left alone.
  TargetKeyMissing:
    under: [OpenBaoRestore]
    means: &TargetKeyMissing The new cluster lacks [the snapshot's seal key](../operations/restore.md#into-a-new-cluster).
  TargetKeyInvalid:
    under: [OpenBaoRestore]
    means: *TargetKeyMissing
  TargetRefused:
    under: [status.backup.restoreTest, OpenBaoRestore]
    means: A quota or a policy refused the new cluster.
  TargetNotReady:
    under: [OpenBaoRestore]
    means: The new cluster was not up within 20 minutes. The message has its condition.
  TargetVersionMismatch:
    under: [OpenBaoRestore]
    means: &TargetVersionMismatch The new cluster has another version, or its volume was not empty.
  TargetNotFresh:
    under: [OpenBaoRestore]
    means: *TargetVersionMismatch
  TargetSealed:
    under: [OpenBaoRestore]
    means: The new cluster took the snapshot but cannot unseal it.
    do: Delete cluster and restore, and [start again](../recovery/sealed-by-restore.md) with the right key.
  TargetNotServing:
    under: [OpenBaoRestore]
    means: The new cluster did not serve the snapshot within 15 minutes.
  RestoreTargetCleanupFailed:
    under: [Event]
    means: A Disposable cluster was not gone within 15 minutes. The operator keeps trying.
