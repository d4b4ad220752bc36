title: Waits and the audit log
reasons:
  InitAnswerLost:
    under: [log]
    means: The answer to `sys/init` was lost or never came, so the first server starts over on an empty volume.
  SealRefused:
    under: [log]
    means: The seal took no keys, so the first server starts over on an empty volume.
  UnsealKeyReplaced:
    under: [log]
    means: A Secret was deleted because the unseal key was rotated.
  Shrink:
    under: [log]
    means: A server leaves because `spec.replicas` was lowered.
  ReadReplica:
    under: [log]
    means: A read replica is removed or replaced.
  Restart:
    under: [log]
    means: The leader steps down before its restart.
  ServerStarting:
    under: [wait]
    means: The first server has no pod yet.
  PodNotRunning:
    under: [wait]
    means: The first server's pod does not run yet.
  ServerNotAnswering:
    under: [wait]
    means: The first server does not answer yet.
  SelfInitRunning:
    under: [wait]
    means: The first server initializes itself.
  ServersReturning:
    under: [wait]
    means: The servers start on the volumes of an earlier cluster.
  Joining:
    under: [wait]
    means: A server joins Raft.
  RestartingPods:
    under: [wait]
    means: A pod is being replaced.
  ServerNotBack:
    under: [wait]
    means: A restarted server does not follow the leader yet.
  RevisionUnknown:
    under: [wait]
    means: The StatefulSet controller has not seen the newest template.
  VolumesDeleted:
    under: [wait]
    means: Too many servers are about to lose their volumes, so a restart or a removal would lose the data or the quorum.
    do: Take a backup before any pod ends. Then follow VolumeBeingDeleted.
  TemplateFails:
    under: [wait]
    means: A server fails with the changed template.
  CrashedLately:
    under: [wait]
    means: A server crashed recently with the changed template.
