title: Replacing volumes
reasons:
  ReplacingVolumes:
    under: [ReplacingVolumes=True, Reconciling=True, Ready=False, OpenBaoRestore, status.backup]
    means: The servers [move to new volumes](../operations/volumes.md).
  ReplacementPending:
    under: [ReplacingVolumes=False, Reconciling=True, Ready=False]
    means: A replacement was asked for, and [waits](../operations/waiting.md) for what the message names.
  ReplacementStarted:
    under: [Event]
    means: A replacement begins with its checks.
  VolumesReplaced:
    under: [ReplacingVolumes=False, Event]
    means: The servers have their new volumes. The message says what becomes of the old ones.
  ReplacementCancelled:
    under: [ReplacingVolumes=False, Event]
    means: You took the edit or the request back, or a recovery has given all servers new volumes meanwhile. Otherwise the servers keep their volumes, unless a single server had lost its own already.
  ReplacementFailed:
    under: [ReplacingVolumes=False, Degraded=True, Event]
    blocks_ready: true
    means: A replacement was refused, was rolled back, or has stopped. The message names the cause.
    do: Remove the cause and [ask again, or take the edit back](../operations/volumes.md#when-it-fails). A standby gets [new volumes by hand](../operations/volumes.md#standbys-and-read-replicas).
  DataDoesNotFit:
    under: [ReplacingVolumes=False, Upgrading=False, Degraded=True]
    means: The data needs more than `spec.storage.size`. A blue-green upgrade is rolled back with this reason when a new volume fills up.
    do: Set at least the size in the message. For an upgrade, then ask for a retry.
  MeasuringFailed:
    under: [ReplacingVolumes=False]
    means: The size of the data could not be read from the leader.
  ReplacementImpossible:
    under: [ReplacingVolumes=False]
    means: The request names no server of the cluster, would delete a PVC that must be retained, or the cluster's name is too long.
    do: The message says what to change.
  ServerNotRejoined:
    under: [ReplacingVolumes=False]
    means: A single server has lost its old volume, and has not joined with a new one. The temporary server votes meanwhile.
    do: "`kubectl describe pod` says why it does not start."
  LogFilled:
    under: [Event]
    means: The operator wrote empty Raft entries, so that [the new servers get a snapshot](../operations/volumes.md#compaction).
  NotCompacted:
    under: [Event]
    means: The leader still has its whole Raft log, so the new volumes may be as full as the old ones.
    do: Replace them again later.
  PodAbandoned:
    under: [Event]
    means: The pod of a server that has left Raft did not end, as on a dead node. The operator deleted it without waiting.
