title: A cluster from its bucket
reasons:
  RestoreFromKeyMissing:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: The cluster is to [start from a snapshot](../operations/from-a-bucket.md), and Secret `NAME-unseal-key` does not exist.
    do: Apply the recovery kit, or create the Secret with the former cluster's key.
  RestoreFromFailed:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: The restore that `spec.restoreFrom` asks for has failed. The cluster is empty and serves nobody.
    do: Correct what the message names. The operator tries again after an edit, and every two minutes.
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
