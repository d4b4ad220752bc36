# A blue-green upgrade.

BlueGreenStatus:
  description: State of blue-green upgrades.
  type: object
  nullable: true
  properties:
    phase:
      description: Step of the upgrade; Idle when there is none.
      type: string
      enum:
      - Idle
      - Preflight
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
      description: Seconds of the present phase that spec.paused took; they count for no deadline.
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
      enum: [join, promote, demote, remove-peers, repair-consensus]
    jobAttempt:
      description: Executor Jobs of this attempt that were begun; in the name of the Job.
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
            How far it is known to have come; Unknown when it may have run and cannot be run again.
          type: string
          enum: [Prepared, Committed, Created, TerminalObserved, Unknown]
        jobName:
          description: Name of its Job.
          type: string
        jobUID:
          description: UID of its Job.
          type: string
        preparedAt:
          description: When the name was decided.
          type: string
          format: date-time
        committedAt:
          description: When the decision to create the Job was stored.
          type: string
          format: date-time
        createdAt:
          description: When the created Job was stored.
          type: string
          format: date-time
        terminalResult:
          description: How it ended.
          type: string
          enum: [Succeeded, Failed]
        terminalObservedAt:
          description: When the end was stored.
          type: string
          format: date-time
    syncedSince:
      description: Since when every new server has been caught up without a break.
      type: string
      format: date-time
    announcedAt:
      description: When it was announced that the next step has no way back.
      type: string
      format: date-time
    lastStepDownTime:
      description: When a leader was last asked to step down; the next one waits 12 s from then.
      type: string
      format: date-time
    wayBack:
      description: >-
        Open while the upgrade can be taken back; Closed once a server of the new version has led, after
        which no earlier one can lead on the data any more, or once serving servers began to leave.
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
      description: Pod that led when it was last looked.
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
          description: Why it was taken back, in one word.
          type: string
        message:
          description: Why it was taken back, as a sentence.
          type: string
        at:
          description: When it was taken back.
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
      description: Why the upgrade is taken back.
      type: string
    rollbackMessage:
      description: Why the upgrade is taken back, as a sentence.
      type: string
    rollbackStartTime:
      description: When taking back began.
      type: string
      format: date-time
    rollbackAttempt:
      description: Number of the attempt at taking back.
      type: integer
      format: int32
      minimum: 0
