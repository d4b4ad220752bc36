# Backups and restore tests.

BackupStatus:
  description: State of backups.
  type: object
  nullable: true
  properties:
    lastBackupTime:
      description: When the last good backup was taken.
      type: string
      format: date-time
    lastBackupName:
      description: Object key of the last good backup.
      type: string
    retentionProblem:
      description: Why the last good backup could not delete old snapshots; absent if it could.
      type: string
    lastBackupSize:
      description: Bytes of the last good backup.
      type: integer
      format: int64
      minimum: 0
    lastBackupDuration:
      description: How long the last good backup took, for example 12s.
      type: string
    latestSnapshot:
      description: What the last good backup holds.
      type: object
      required: [clusterID, digest, size, version]
      properties:
        clusterID:
          description: Cluster id that OpenBao reported.
          type: string
          maxLength: 128
        version:
          description: Version that took the snapshot.
          type: string
          maxLength: 64
        size:
          description: Size of the snapshot in bytes.
          type: integer
          format: int64
          minimum: 1
          maximum: 5497558138880
        digest:
          description: SHA-256 of the snapshot, as sha256:<64 hexadecimal digits>.
          type: string
          pattern: ^sha256:[a-f0-9]{64}$
        sealKeyID:
          description: Name of the seal key that opens the snapshot; absent if the snapshot does not say.
          type: string
        target:
          description: The store that has the snapshot, as spec.backup.target named it at that time.
          type: object
          x-kubernetes-preserve-unknown-fields: true
    storeCheck:
      description: The last test of spec.backup.target. One runs whenever the target or its Secret has changed.
      type: object
      nullable: true
      required: [inputs]
      properties:
        inputs:
          description: Hash of the settings that were tested.
          type: string
        secretVersion:
          description: Resource version of the Secret that was tested.
          type: string
        job:
          description: Job of the test that runs; absent while none does.
          type: string
        startedAt:
          description: When the last test began.
          type: string
          format: date-time
        finishedAt:
          description: When the last test ended.
          type: string
          format: date-time
        failures:
          description: Failures in a row.
          type: integer
          format: int32
          minimum: 0
        reason:
          description: One word for the last failure.
          type: string
        message:
          description: The last failure as a sentence.
          type: string
        clusterID:
          description: The cluster id of the data at the last test that passed.
          type: string
        wantsBackup:
          description: true while a backup is due because of the change.
          type: boolean
    otherData:
      description: >-
        A snapshot of other data that the store has under this cluster's name, and that nobody has acknowledged.
      type: object
      nullable: true
      required: [key, until]
      properties:
        key:
          description: Object key of the newest snapshot of that data.
          type: string
        clusterID:
          description: Cluster id of that data; absent if the snapshot has no manifest.
          type: string
        until:
          description: When the newest snapshot of any other data was taken.
          type: string
          format: date-time
        newcomer:
          description: true when this cluster's data was in the store first.
          type: boolean
    lastAttemptTime:
      description: When a backup was last attempted.
      type: string
      format: date-time
    lastAttemptScheduledTime:
      description: Scheduled time of the last attempt.
      type: string
      format: date-time
    nextScheduledBackup:
      description: When the next backup is due.
      type: string
      format: date-time
    scheduleHash:
      description: Hash of the schedule that nextScheduledBackup was computed from.
      type: string
    active:
      description: The backup that runs. Absent without one.
      type: object
      nullable: true
      required: [operationId, type, key, job, startedAt]
      properties:
        operationId:
          description: Id of this backup.
          type: string
        type:
          description: What started it.
          type: string
          enum: [scheduled, manual, pre-upgrade]
        key:
          description: Key that the snapshot gets in the object store.
          type: string
        job:
          description: Job that makes it.
          type: string
        startedAt:
          description: When it began.
          type: string
          format: date-time
        waitingReason:
          description: Why the pod of the Job does not start, in one CamelCase word; absent while nothing keeps it.
          type: string
        waitingFor:
          description: The same as a sentence.
          type: string
        target:
          description: The store that gets the snapshot, as spec.backup.target names it.
          type: object
          x-kubernetes-preserve-unknown-fields: true
    blocked:
      description: Why a backup that is due does not begin. Absent when none is due or nothing is in its way.
      type: object
      nullable: true
      required: [reason, message, since]
      properties:
        reason:
          description: The reason, in one CamelCase word.
          type: string
        message:
          description: The reason, as a sentence.
          type: string
        since:
          description: Since when it has been blocked.
          type: string
          format: date-time
    lastHandledManualTrigger:
      description: Last value of the annotation openbao.org/trigger-backup that was acted on.
      type: string
    consecutiveFailures:
      description: Failures since the last good backup.
      type: integer
      format: int32
      minimum: 0
    lastFailureReason:
      description: One word for the last failure.
      type: string
    lastFailureMessage:
      description: The last failure as a sentence.
      type: string
    lastFailureTime:
      description: When the last failure was seen.
      type: string
      format: date-time
    successfulBackups:
      description: Good backups so far.
      type: integer
      format: int64
      minimum: 0
    restoreTest:
      $ref: RestoreTestStatus

RestoreTestStatus:
  description: State of restore tests.
  type: object
  properties:
    active:
      description: The test that runs; absent when none does.
      type: object
      nullable: true
      required: [key, name, namespace, startedAt]
      properties:
        namespace:
          description: Namespace of its OpenBaoRestore.
          type: string
        name:
          description: Name of its OpenBaoRestore.
          type: string
        uid:
          description: UID of its OpenBaoRestore.
          type: string
        key:
          description: Object key of the snapshot under test; it is not deleted meanwhile.
          type: string
        digest:
          description: SHA-256 of the snapshot.
          type: string
        size:
          description: Bytes of the snapshot.
          type: integer
          format: int64
          minimum: 0
        clusterID:
          description: Cluster id that the restored data must have.
          type: string
        version:
          description: Version that took the snapshot, and that the new cluster runs.
          type: string
        sealKeyID:
          description: Name of the seal key that the new cluster gets; absent means the current key.
          type: string
        startedAt:
          description: When it began.
          type: string
          format: date-time
    last:
      description: The last test that ended.
      type: object
      required: [finishedAt, name, outcome]
      properties:
        name:
          description: Name of its OpenBaoRestore.
          type: string
        namespace:
          description: Namespace of its OpenBaoRestore.
          type: string
        key:
          description: Object key of the snapshot.
          type: string
        digest:
          description: SHA-256 of the snapshot.
          type: string
        outcome:
          description: How it ended.
          type: string
          enum: [Passed, Failed]
        reason:
          description: One word for the outcome.
          type: string
          maxLength: 64
        message:
          description: The outcome as a sentence.
          type: string
          maxLength: 512
        finishedAt:
          description: When it ended.
          type: string
          format: date-time
    lastSuccessTime:
      description: When a test last passed.
      type: string
      format: date-time
    lastScheduledAt:
      description: When a test was last started.
      type: string
      format: date-time
    nextScheduledTest:
      description: When the next test is due; absent with everySuccessfulBackups.
      type: string
      format: date-time
    scheduleHash:
      description: Hash of the schedule that nextScheduledTest was computed from.
      type: string
    lastBackupCount:
      description: Value of successfulBackups when a test was last started.
      type: integer
      format: int64
      minimum: 0
    conditions:
      $ref: Conditions
      description: The condition Passed says how tests stand.
