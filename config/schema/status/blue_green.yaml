# A blue-green upgrade.

BlueGreenStatus:
  description: State of blue-green upgrades, and of replacements of volumes, which take the same steps.
  type: object
  nullable: true
  properties:
    phase:
      description: Step of the upgrade; Idle when there is none.
      type: string
      enum:
      - Idle
      - Preflight
      - Measuring
      - Snapshot
      - DeployingGreen
      - JoiningMesh
      - Syncing
      - Promoting
      - DemotingBlue
      - Cleanup
      - RestoringReadReplicas
      - RollingBack
      - RollbackCleanup
      - Rejoining
      - DemotingGreen
      - RemovingGreen
    operationID:
      description: Id of this attempt.
      type: string
    startedAt:
      description: When this attempt began.
      type: string
      format: date-time
    startTime:
      description: When the present phase began.
      type: string
      format: date-time
    pausedSeconds:
      description: >-
        Seconds of the present phase during which spec.paused was true; they do not count towards its
        deadline.
      type: integer
      format: int64
      minimum: 0
    pausedAt:
      description: Since when spec.paused holds the upgrade; absent while it does not.
      type: string
      format: date-time
    blueRevision:
      description: Revision that serves.
      type: string
    blueControllerRevision:
      description: Controller revision of a serving StatefulSet that has no revision in its name.
      type: string
    blueVersion:
      description: Version of the serving servers when the upgrade began.
      type: string
    blueImage:
      description: Image of the serving servers.
      type: string
    blueReplicas:
      description: Number of serving servers when the upgrade began.
      type: integer
      format: int32
      minimum: 1
    greenRevision:
      description: Revision being built.
      type: string
    greenImage:
      description: Image of the new servers.
      type: string
    greenVersion:
      description: Version of the new servers.
      type: string
    greenReplicas:
      description: Number of new servers.
      type: integer
      format: int32
      minimum: 1
    manualPromotionRequired:
      description: true when this attempt waits for requests.promote.
      type: boolean
    promotionApprovedAt:
      description: When a person let promotion go on.
      type: string
      format: date-time
    jobAction:
      description: What the executor Job that is under way does; absent while none is.
      type: string
      enum: [join, promote, demote, remove-peers, repair-consensus, measure]
    jobAttempt:
      description: Number of executor Jobs that this attempt has started. It is part of the Job's name.
      type: integer
      format: int32
      minimum: 0
    jobStartedAt:
      description: When the Job that is under way was begun.
      type: string
      format: date-time
    jobFailureCount:
      description: Failures in the present phase.
      type: integer
      format: int32
      minimum: 0
    lastJobFailure:
      description: Name of the Job that failed last.
      type: string
    preUpgradeSnapshotJobName:
      description: Name of the Job that takes the snapshot first.
      type: string
    validationHook:
      description: Run of the pre-promotion hook, which happens at most once.
      type: object
      nullable: true
      required: [greenRevision, jobName, operationID, specHash, stage]
      properties:
        operationID:
          description: Id of the attempt it belongs to.
          type: string
        greenRevision:
          description: Revision that it checks.
          type: string
        specHash:
          description: Hash of the hook as it was when prepared.
          type: string
        stage:
          description: >-
            How far the hook is known to have come. Unknown means that it may have run, and will not be run
            again.
          type: string
          enum: [Prepared, Committed, Created, TerminalObserved, Unknown]
        jobName:
          description: Name of its Job.
          type: string
        jobUID:
          description: UID of its Job.
          type: string
        preparedAt:
          description: When the name of its Job was chosen.
          type: string
          format: date-time
        committedAt:
          description: When the decision to create the Job was stored.
          type: string
          format: date-time
        createdAt:
          description: When the operator recorded that the Job exists.
          type: string
          format: date-time
        terminalResult:
          description: How it ended.
          type: string
          enum: [Succeeded, Failed]
        terminalObservedAt:
          description: When the operator recorded the Job's result.
          type: string
          format: date-time
    syncedSince:
      description: Since when every new server has been caught up without a break.
      type: string
      format: date-time
    announcedAt:
      description: When an Event warned that the next step may make a rollback impossible.
      type: string
      format: date-time
    lastStepDownTime:
      description: When a leader was last asked to step down; the next one waits 12 s from then.
      type: string
      format: date-time
    wayBack:
      description: >-
        Open while the upgrade can be rolled back. Closed once a server of the new version has led, because
        older servers cannot lead on that data, or once the old servers have begun to leave Raft.
      type: string
      enum: [Open, Closed]
    traffic:
      description: Which servers the Services for clients select.
      type: string
      enum: [Blue, Green]
    trafficSince:
      description: When that was last changed.
      type: string
      format: date-time
    removing:
      description: Which servers are being removed; their StatefulSet is not made again.
      type: string
      enum: [Blue, Green]
    elections:
      description: Changes of the leader that were seen during the upgrade.
      type: integer
      format: int32
      minimum: 0
    leader:
      description: Pod that was the leader when the operator last checked.
      type: string
    waitingFor:
      description: What it waits for, as a sentence.
      type: string
    waitingReason:
      description: What it waits for, in one word.
      type: string
    waitingSince:
      description: Since when it waits for that.
      type: string
      format: date-time
    checks:
      $ref: Checks
      description: Pre-flight checks and what they found, before anything was touched.
    snapshot:
      $ref: UpgradeSnapshot
    failure:
      $ref: Failure
      description: Why it stopped; absent while it goes on.
    failedTarget:
      description: >-
        The target that failed; it is not started again before a new value of requests.retry, or a change
        of version or image.
      type: object
      properties:
        version:
          description: Version that failed.
          type: string
        image:
          description: Image that failed.
          type: string
        revision:
          description: Revision that its servers had.
          type: string
        reason:
          description: Why it was rolled back, in one word.
          type: string
        message:
          description: Why it was rolled back, as a sentence.
          type: string
        at:
          description: When it was rolled back.
          type: string
          format: date-time
    replacement:
      description: The replacement of volumes that is under way, or the last one.
      type: object
      required: [result]
      properties:
        result:
          description: >-
            How it ended, or Running. Ignored means that the request was in the manifest that created the cluster.
          type: string
          enum: [Running, Succeeded, Failed, Cancelled, Ignored]
        request:
          description: Last value of spec.storage.replace.request that was answered.
          type: string
        requested:
          description: true when that request started it, and false when an edit of size or class did.
          type: boolean
        server:
          description: The one pod that gets a new volume; absent when all do.
          type: string
        oldVolumeUID:
          description: UID of that pod's old PVC. No other PVC is deleted in its place.
          type: string
        size:
          description: Size of the new volumes.
          type: string
        storageClassName:
          description: Class of the new volumes; absent means the default class.
          type: string
        dataBytes:
          description: Size of the data, as the leader would put it into a snapshot.
          type: integer
          format: int64
          minimum: 0
        logFilledAt:
          description: >-
            When the operator had written enough empty Raft entries for the leader to drop the beginning of its log.
          type: string
          format: date-time
        reason:
          description: Why it failed or was cancelled, in one word.
          type: string
        message:
          description: How it ended, as a sentence.
          type: string
        endedAt:
          description: When it ended.
          type: string
          format: date-time
    retired:
      description: Servers that were replaced, and whose volumes are still there.
      type: array
      maxItems: 64
      items:
        description: Servers of one revision.
        type: object
        required: [replicas]
        properties:
          revision:
            description: Their revision; empty for those without one in their names.
            type: string
          version:
            description: Their version.
            type: string
          image:
            description: Their image.
            type: string
          replicas:
            description: Their number.
            type: integer
            format: int32
            minimum: 1
          retiredAt:
            description: When they left.
            type: string
            format: date-time
          deleteAfter:
            description: When their volumes are deleted; absent keeps them until a person deletes them.
            type: string
            format: date-time
    rollbackReason:
      description: Why the upgrade is being rolled back.
      type: string
    rollbackMessage:
      description: Why the upgrade is being rolled back, as a sentence.
      type: string
    rollbackStartTime:
      description: When the rollback began.
      type: string
      format: date-time
    rollbackAttempt:
      description: Number of the current rollback attempt.
      type: integer
      format: int32
      minimum: 0
