# The top-level members of OpenBaoCluster.status.

Status:
  description: What the operator observed and decided.
  type: object
  # Before the operator has looked, tools that wait would take a cluster without a status for a finished one.
  default: {observedGeneration: -1}
  properties:
    observedGeneration:
      description: metadata.generation that this status was computed from; -1 before there is one.
      type: integer
      format: int64
      minimum: -1
    phase:
      description: >-
        One word for the state of the cluster: Initializing before the first start is done, Recovering while
        an initialised cluster lacks servers, Failed when an upgrade failed.
      type: string
      enum: [Initializing, Running, Recovering, Upgrading, Replacing, BackingUp, Failed]
    reason:
      description: The worst problem in one word; without any, the reason of condition Ready. kubectl get shows it.
      type: string
    message:
      description: The same as a sentence.
      type: string
    problems:
      description: >-
        All that is wrong or waits for a person, the worst first; absent while there is nothing. A problem that
        another one explains is left out.
      type: array
      maxItems: 20
      items:
        $ref: Problem
    activeLeader:
      description: Name of the pod that leads.
      type: string
    readyReplicas:
      description: Voting servers that are Ready.
      type: integer
      format: int32
      minimum: 0
    currentVersion:
      description: Version that all servers run.
      type: string
    release:
      description: >-
        Version and image that pods are rendered with; an edit of spec changes them only through an upgrade.
      type: object
      nullable: true
      properties:
        version:
          description: Version, for example 2.7.2.
          type: string
          maxLength: 64
        image:
          description: Image, with its digest when it was verified.
          type: string
          maxLength: 1024
        raftTimings:
          description: >-
            Fast if the operator configures short Raft timeouts. Server if it leaves them to OpenBao, as in
            clusters that it took over.
          type: string
          enum: [Fast, Server]
    initialized:
      description: true once OpenBao is initialised.
      type: boolean
    selfInitialized:
      description: true when OpenBao initialised itself, so that no root token exists.
      type: boolean
    acceptedUpgradeStrategy:
      description: >-
        The upgrade strategy in use. A change of spec.upgrade.strategy takes effect only between upgrades.
      type: string
      enum: [RollingUpdate, BlueGreen]
    upgradeRequests:
      description: Requests of spec.upgrade.requests that were acted on.
      type: object
      nullable: true
      properties:
        lastHandledRetry:
          description: Last value of retry that was acted on.
          type: string
        lastHandledPromote:
          description: Last value of promote that was acted on.
          type: string
        lastHandledRollback:
          description: Last value of rollback that was acted on.
          type: string
        lastHandledForceRollback:
          description: Last value of the annotation openbao.org/force-rollback that was acted on.
          type: string
    upgradeCheck:
      description: >-
        Result of the dry run that annotation openbao.org/check-upgrade asks for: what the pre-flight checks
        find for that version.
      type: object
      nullable: true
      properties:
        request:
          description: Value of the annotation that this answers.
          type: string
        targetVersion:
          description: Version that was asked about.
          type: string
        checkedAt:
          description: When the checks were made.
          type: string
          format: date-time
        checks:
          $ref: Checks
          description: Pre-flight checks and what they found.
    rehearsal:
      $ref: RehearsalStatus
    upgrade:
      $ref: UpgradeStatus
    blueGreen:
      $ref: BlueGreenStatus
    moveIn:
      $ref: MoveInStatus
    recovery:
      $ref: RecoveryStatus
    standby:
      $ref: StandbyStatus
    backup:
      $ref: BackupStatus
    warnings:
      $ref: WarningsStatus
    lastBackupTime:
      description: Older form of backup.lastBackupTime.
      type: string
      format: date-time
    restore:
      description: Restart after a restore, as earlier operators recorded it; only read.
      type: object
      nullable: true
      properties:
        name:
          description: Name of the OpenBaoRestore.
          type: string
        uid:
          description: UID of the OpenBaoRestore.
          type: string
        restartCompletedAt:
          description: When all servers had been restarted.
          type: string
          format: date-time
    operationLock:
      description: >-
        Held while an upgrade, a backup, a restore, a move or a recovery runs, so that no two of them run at
        once.
      type: object
      nullable: true
      x-kubernetes-map-type: atomic
      properties:
        operation:
          description: The kind of operation that holds the lock.
          type: string
          enum: [Upgrade, Backup, Restore, MoveIn, Recovery]
        holder:
          description: >-
            Who holds the lock: openbaocluster/upgrade, openbaocluster/backup, openbaocluster/move-in,
            openbaocluster/recovery or openbaorestore/<name>.
          type: string
        operationId:
          description: Attempt that holds it, as in status.upgrade.operationId.
          type: string
        message:
          description: Why, as a sentence.
          type: string
        acquiredAt:
          description: When it was taken.
          type: string
          format: date-time
        renewedAt:
          description: When it was last renewed.
          type: string
          format: date-time
    breakGlass:
      description: >-
        Set when the operator stopped because going on could lose data; spec.breakGlassAck lets it go on.
      type: object
      nullable: true
      properties:
        active:
          description: true while it is stopped.
          type: boolean
        reason:
          description: What happened.
          type: string
          enum: [RollbackConsensusRepairFailed, RollbackCleanupPeerRemovalFailed]
        message:
          description: What happened, as a sentence.
          type: string
        nonce:
          description: Value to copy to spec.breakGlassAck.
          type: string
        enteredAt:
          description: When it stopped.
          type: string
          format: date-time
        acknowledgedAt:
          description: When it was allowed to go on.
          type: string
          format: date-time
        refusedAck:
          description: Last value of spec.breakGlassAck that was refused because it was not the nonce.
          type: string
        steps:
          description: What to do, step by step.
          type: array
          maxItems: 64
          items:
            description: One step.
            type: string
    workload:
      $ref: WorkloadStatus
    adminOps:
      description: >-
        Errors of upgrades and backups, as other operators of this API record them. Baokeeper does not write
        it.
      type: object
      nullable: true
      properties:
        lastError:
          $ref: Failure
          description: Last error; absent after a reconcile without an error.
    readReplicas:
      description: Servers that never vote.
      type: object
      nullable: true
      properties:
        desiredReplicas:
          description: Number wanted.
          type: integer
          format: int32
          minimum: 0
        readyReplicas:
          description: Number that are Ready.
          type: integer
          format: int32
          minimum: 0
        registeredReplicas:
          description: Number that Raft knows as non-voters.
          type: integer
          format: int32
          minimum: 0
        healthyReplicas:
          description: Number that are Ready and in Raft.
          type: integer
          format: int32
          minimum: 0
        storage:
          description: Their volumes.
          type: object
          properties:
            desiredPVCs:
              description: Number of claims wanted.
              type: integer
              format: int32
              minimum: 0
            boundPVCs:
              description: Number of claims that are bound.
              type: integer
              format: int32
              minimum: 0
            storageClassName:
              description: Class of the claims, when all have the same.
              type: string
    conditions:
      $ref: Conditions
      description: Conditions such as Available, Degraded, TLSReady, Upgrading and BackingUp.
