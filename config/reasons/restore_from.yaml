title: A cluster from its bucket
reasons:
  RestoreFromKeyMissing:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: The cluster is to [start from a snapshot](../operations/from-a-bucket.md), and Secret `NAME-unseal-key` does not exist.
    do: Apply the recovery kit, or create the Secret with the former cluster's key.
  RestoreFromFailed:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: The restore that `spec.restoreFrom` asks for has failed. The cluster is empty and serves nobody.
    do: >-
      Correct what the message names; the OpenBaoRestore's status has the whole error. The operator tries again after an edit, and every two minutes.
      A snapshot from before a rotation [needs the key of its time](../operations/seals.md#older-snapshots).
  RestoreFromRemoved:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: "`spec.restoreFrom` was removed before the data had arrived."
    do: Put it back. For an empty cluster, delete the OpenBaoCluster and its PVC, and apply it again.
  RestoreFromStartsOver:
    under: [Event]
    means: The seal or the version was corrected before the data had arrived, so the empty server gets a new volume.
  RestoredFromBucket:
    under: [Event]
    means: The cluster has the data of the snapshot that the message names.
  LoginsRebound:
    under: [Event]
    means: The mount at which the operator and its Jobs log in trusts this Kubernetes cluster now, and the former one no longer.
  RestoredLoginMissing:
    under: [Degraded=True, Event]
    means: The cluster serves the restored data, but the operator or its Jobs cannot log in. There are no backups.
    do: "[Give the operator a login](../operations/from-a-bucket.md#when-the-operator-has-no-login)."
  BackupsNotListed:
    under: [Event]
    means: The operator could not start the Job for `kubectl baokeeper backups`.
  RecoveryKitCurrent:
    under: [RecoveryKitReady=True]
    means: The last [recovery kit](../operations/from-a-bucket.md#before-take-a-recovery-kit) has what brings the cluster back today.
  RecoveryKitMissing:
    under: [RecoveryKitReady=False]
    means: The cluster has backups, and nobody has taken a recovery kit. Without one, nothing may open them once the namespace is lost.
    do: &RecoveryKitMissing-do Run `kubectl baokeeper recovery-kit NAME`, and keep the file outside Kubernetes.
  RecoveryKitOutdated:
    under: [RecoveryKitReady=False, Event]
    means: A field of spec, a key or a Secret that the way back needs has changed since the last recovery kit. The message names it.
    do: *RecoveryKitMissing-do
  RecoveryKitUsed:
    under: [RecoveryKitReady=False, Event]
    means: The cluster came back from the snapshot that the message names. An old kit would not know of newer backups in another bucket.
    do: "[Check that this is the newest backup](../operations/from-a-bucket.md#an-old-kit), and take a new kit."
  NoLoginAfterRecovery:
    under: [RecoveryKitReady=False, Event]
    means: Nobody could read the restored data in another Kubernetes cluster. Every login for people trusts only this one.
    do: Add [a login that outlives Kubernetes](../operations/login.md#the-administrator-of-the-samples).
  RootTokenUnusable:
    under: [RecoveryKitReady=False, Event]
    means: Secret `NAME-root-token` has no token that works, and people have no other login. A new recovery kit would let nobody in.
    do: "[Put the right root token back](../recovery/other-data.md#the-root-token-of-restored-data), and keep your earlier kit until then."
  SnapshotTooOld:
    under: [Job]
    means: The latest snapshot in the recovery kit's bucket is older than the kit's schedule explains. Nothing was sent.
    do: "[Use a newer kit, or approve this snapshot](../operations/from-a-bucket.md#an-old-kit)."
  SealKeyKept:
    under: [Event]
    means: The cluster is deleted with its volumes. The Secrets that the message names stay, because its backups need them.
    do: "[Delete them](../conditions.md) when you need none of its snapshots any more."
