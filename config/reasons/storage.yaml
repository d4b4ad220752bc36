title: Volumes
reasons:
  VolumeNearlyFull:
    under: [Degraded=True, Event]
    means: Less than 10 % of a volume [is free](../operations/scaling.md#volumes-that-get-full). No upgrade begins.
    do: As for VolumeFull.
  VolumeFull:
    under: [Degraded=True, Event, Job]
    means: >-
      Less than 5 % is free. Leadership has moved to a server with space, or the message says why not. For a restore: a volume has
      [no room for the restored data](../operations/restore.md#what-it-needs), so nothing was sent.
    do: "Raise `spec.storage.size`. Move old audit logs away, or use `filePath: stdout`."
  LeadershipHandedOver:
    under: [Event]
    means: A leader stepped down, because its volume is full or Kubernetes does not hear its node.
  StorageInvalidSize:
    under: [Degraded=True]
    blocks_ready: true
    means: "`spec.storage.size` is not a positive quantity, such as `10Gi`."
  StorageShrinkNotSupported:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: >-
      A volume is larger than `spec.storage.size`, although you did not lower that. Before Kubernetes 1.32, a pending expansion cannot be withdrawn either.
    do: Set at least the size in the message, or [replace the volumes](../operations/volumes.md).
  StorageResizeFailed:
    under: [Degraded=True]
    blocks_ready: true
    means: A volume cannot grow that far; `kubectl describe pvc` says why.
    do: Set a possible size, or the old one.
  StorageResizeNotSupported:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: The storage class cannot expand volumes.
    do: Use the old size, or [replace the volumes](../operations/volumes.md).
  StorageClassChangeNotSupported:
    under: [Degraded=True]
    blocks_ready: true
    means: A volume has another class than `spec.storage` names, although you did not change that.
    do: Name the volume's class, or [replace the volumes](../operations/volumes.md).
  StorageRestartRequired:
    under: [Degraded=True]
    means: The file system grows when its pod restarts.
    do: Change `spec.runtime.restartAt`.
  PVCResize:
    under: [Event]
    means: The operator changed the size of a PVC.
  PVCMadeAnew:
    under: [Event]
    means: A PVC that was never bound is recreated from `spec.storage`.
  VolumeBeingDeleted:
    under: [Degraded=True, Event]
    means: The PVC of a running server or the files on it were deleted. The server has its data until the pod ends.
    do: >-
      Take a backup; drains wait meanwhile. Delete one such pod at a time while all servers vote, and are Ready or only have an old cache.
      It then rejoins. With one or two servers, raise spec.replicas to 3 first. kubectl baokeeper replace gives all servers new volumes at once.
      A rollback keeps the new servers' PVCs if they are the last that would stay. Delete them before the next upgrade.
  VolumeReplaced:
    under: [Event]
    means: The operator replaced an unusable volume with an empty one.
  EmptyVolume:
    under: [Event]
    means: A server lost its volume and rejoins as a new one.
  VoterWithoutData:
    under: [Degraded=True]
    means: A voter lost its volume. It cannot join while the others have no quorum.
    do: Bring the others back. It then joins.
  DataLost:
    under: [Degraded=True, Event]
    means: Every volume is empty. Nothing is started on them.
    do: >-
      Remount the disks and delete the pods, [promote a standby](../operations/standby.md#the-primary-loses-its-data), or [start again from the bucket](../recovery/worst-day.md#start-again-from-the-bucket). To start
      empty, set the annotation that `kubectl baokeeper status` prints, which is valid for this loss only. The old root token stays as `NAME-root-token-DATE`, and returns if a restore brings its data back.
  DataLossAccepted:
    under: [Event]
    means: You accepted the loss, and an empty cluster starts.
  VersionOfData:
    under: [Event]
    means: Servers on retained volumes run the version of their data instead of `spec.version`.
  NoLeaderAfterReturn:
    under: [Degraded=True, Stalled=True, Event]
    means: Nobody leads on an earlier cluster's volumes. The servers may be too old for the data.
    do: Set `spec.version` to [the version that led last](../operations/return.md#when-no-server-leads).
  AuditVolumeMissing:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: "`spec.auditFileStorage.mode` became `PerServer` after the StatefulSet was created. The servers keep their settings."
    do: Take the edit back, or [replace the volumes](../operations/volumes.md).
