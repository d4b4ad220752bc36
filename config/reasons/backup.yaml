title: Backups
reasons:
  BackupStarted:
    under: [Event]
    means: &BackupStarted A backup began, or was verified and stored.
  BackupSucceeded:
    under: [Event]
    means: *BackupStarted
  BackupRunning:
    under: [status.backup]
    means: A backup Job is running.
  BackupBlocked:
    under: [BackingUp=False, Degraded=True, Event]
    means: &BackupBlocked No backup can start, or the last one failed. `status.backup` has the reason. Degraded reports it once [retries](../operations/backup.md#when-it-fails) have not helped, or cannot.
    do: &BackupBlocked-do See [the runbook](../recovery/snapshot-failed.md).
  BackupFailed:
    under: [BackingUp=False, Degraded=True, Event]
    means: *BackupBlocked
    do: *BackupBlocked-do
  NoBackups:
    under: [status.problems]
    means: A Hardened cluster has no `spec.backup`, so nothing brings its data back if the volumes are lost.
    do: '[Set up backups](../operations/backup.md).'
  BackupStoreUnusable:
    under: [Degraded=True, Event]
    means: The [test of a new or changed target](../operations/backup.md#a-changed-target-is-tested) has failed, so the next backup would fail too.
    do: Correct what the message names. The operator tests again by itself.
  OtherDataInStore:
    under: [Degraded=True, Event, status.backup.restoreTest]
    means: The store has snapshots of other data under this cluster's name. Probably the cluster was lost and created again, and is empty. Those snapshots are never deleted, and restore tests wait.
    do: "[Get that data back, or keep the new data](../recovery/other-data.md)."
  BackupStoreShared:
    under: [Degraded=True, Event]
    means: Another cluster with the same namespace and name has begun to store snapshots in the same place. Neither deletes the other's, but `latest` cannot choose between them.
    do: "[Give one of them another `pathPrefix`](../recovery/other-data.md#two-clusters-in-one-place)."
  BackupWaits:
    under: [Event]
    means: The Job has not started after a minute.
  BackupMissed:
    under: [Event]
    means: A backup did not start within `startingDeadlineSeconds`.
  BackupRetentionFailed:
    under: [Event]
    means: Old snapshots could not be deleted. The message says how many, and why.
  BackupsFrequent:
    under: [Event]
    means: The schedule copies all data more often than hourly.
  ClusterInitializing:
    under: [status.backup]
    means: &ClusterInitializing The backup waits for initialization, or for a restore.
  RestoreInProgress:
    under: [status.backup]
    means: *ClusterInitializing
  BackupLoginMissing:
    under: [status.backup]
    means: The Job has no login.
    do: Set `spec.backup.jwtAuthRole` or `tokenSecretRef`.
  BackupSecretMissing:
    under: [status.backup]
    means: &BackupSecretMissing A Secret of the Job is missing, lacks keys or cannot be read.
    do: &BackupSecretMissing-do Create it in the Job's namespace, with the named keys.
  BackupSecretIncomplete:
    under: [status.backup]
    means: *BackupSecretMissing
    do: *BackupSecretMissing-do
  BackupSecretUnreadable:
    under: [status.backup]
    means: *BackupSecretMissing
    do: *BackupSecretMissing-do
  RestoreSecretMissing:
    under: [OpenBaoRestore]
    means: *BackupSecretMissing
    do: *BackupSecretMissing-do
  RestoreSecretIncomplete:
    under: [OpenBaoRestore]
    means: *BackupSecretMissing
    do: *BackupSecretMissing-do
  RestoreSecretUnreadable:
    under: [OpenBaoRestore]
    means: *BackupSecretMissing
    do: *BackupSecretMissing-do
  SecretMissing:
    under: [status.backup.restoreTest]
    means: *BackupSecretMissing
    do: *BackupSecretMissing-do
  SecretIncomplete:
    under: [status.backup.restoreTest]
    means: *BackupSecretMissing
    do: *BackupSecretMissing-do
  SecretUnreadable:
    under: [status.backup.restoreTest]
    means: *BackupSecretMissing
    do: *BackupSecretMissing-do
  BackupJobNotScheduled:
    under: [status.backup]
    means: &BackupJobNotScheduled The Job did not start within ten minutes.
    do: &BackupJobNotScheduled-do If its pod was refused, see [quotas](../production.md#quotas-and-limitranges).
  BackupImageUnavailable:
    under: [status.backup]
    means: *BackupJobNotScheduled
    do: *BackupJobNotScheduled-do
  BackupJobCannotStart:
    under: [status.backup]
    means: *BackupJobNotScheduled
    do: *BackupJobNotScheduled-do
  RestoreJobNotScheduled:
    under: [OpenBaoRestore]
    means: *BackupJobNotScheduled
    do: *BackupJobNotScheduled-do
  RestoreImageUnavailable:
    under: [OpenBaoRestore]
    means: *BackupJobNotScheduled
    do: *BackupJobNotScheduled-do
  RestoreJobCannotStart:
    under: [OpenBaoRestore]
    means: *BackupJobNotScheduled
    do: *BackupJobNotScheduled-do
  BackupJobRefused:
    under: [status.backup]
    means: &BackupJobRefused A quota, a policy or Pod Security refused the Job.
  RestoreJobRefused:
    under: [OpenBaoRestore]
    means: *BackupJobRefused
  BackupJobNameTaken:
    under: [status.backup]
    means: &BackupJobNameTaken Somebody else's Job has the name.
    do: &BackupJobNameTaken-do Delete it.
  RestoreJobNameTaken:
    under: [OpenBaoRestore]
    means: *BackupJobNameTaken
    do: *BackupJobNameTaken-do
  BackupJobEvicted:
    under: [status.backup]
    means: &BackupJobEvicted The Job was removed, perhaps by a quota or node pressure.
    do: &BackupJobEvicted-do Try again.
  BackupJobDeleted:
    under: [status.backup]
    means: *BackupJobEvicted
    do: *BackupJobEvicted-do
  BackupReportUnreadable:
    under: [status.backup]
    means: The Job ended without a report.
    do: Read its log.
  BackupConfig:
    under: [status.backup]
    means: &BackupConfig The Job failed at this stage and gave no finer reason.
  BackupLogin:
    under: [status.backup]
    means: *BackupConfig
  BackupLeader:
    under: [status.backup]
    means: *BackupConfig
  BackupSnapshot:
    under: [status.backup]
    means: *BackupConfig
  BackupStorage:
    under: [status.backup]
    means: *BackupConfig
  BackupVerification:
    under: [status.backup]
    means: *BackupConfig
  RestoreConfig:
    under: [OpenBaoRestore]
    means: *BackupConfig
  RestoreLogin:
    under: [OpenBaoRestore]
    means: *BackupConfig
  RestoreLeader:
    under: [OpenBaoRestore]
    means: *BackupConfig
  RestoreStorage:
    under: [OpenBaoRestore]
    means: *BackupConfig
  RestoreVerification:
    under: [OpenBaoRestore]
    means: *BackupConfig
  RestoreClaim:
    under: [OpenBaoRestore]
    means: *BackupConfig
  RestoreRefused:
    under: [OpenBaoRestore]
    means: *BackupConfig
  RestoreUnverified:
    under: [OpenBaoRestore]
    means: *BackupConfig
  LeaderChanged:
    under: [Job]
    means: &LeaderChanged The leader changed during the Job. Nothing was kept or restored.
    do: &LeaderChanged-do Try again.
  ClusterChanged:
    under: [Job]
    means: *LeaderChanged
    do: *LeaderChanged-do
  VersionChanged:
    under: [Job]
    means: *LeaderChanged
    do: *LeaderChanged-do
  TargetReplaced:
    under: [Job]
    means: *LeaderChanged
    do: *LeaderChanged-do
  SnapshotStalled:
    under: [Job]
    means: The server sent nothing for a minute.
  NotGzip:
    under: [Job]
    means: &NotGzip The snapshot's archive, files or checksums are wrong, so it was not kept or sent.
    do: &NotGzip-do >-
      Backup: read the leader's log and try again. With a KMS, `Truncated` usually means that the leader [cannot use its
      seal](../operations/seals.md#while-the-kms-is-away), which it does not log. Restore: [the object is
      damaged](../recovery/object-damaged.md).
  NotTar:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  Damaged:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  Truncated:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  TrailingBytes:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  UnexpectedMember:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  DuplicateMember:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  MissingMember:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  MetaUnreadable:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  SumsUnreadable:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
  SumMismatch:
    under: [Job]
    means: *NotGzip
    do: *NotGzip-do
