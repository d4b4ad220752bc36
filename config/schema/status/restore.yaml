# OpenBaoRestore.status.

RestoreStatus:
  description: What the operator observed and decided.
  type: object
  # Before the operator has looked, tools that wait would take a restore without a status for a finished one.
  default:
    phase: Pending
    conditions:
    - type: Ready
      status: Unknown
      reason: Pending
      message: The operator has not looked at the restore yet.
      lastTransitionTime: "1970-01-01T00:00:00Z"
  properties:
    phase:
      description: >-
        One word for the state; Unknown when the snapshot may have been submitted and nobody can tell, which
        a person must resolve.
      type: string
      default: Pending
      enum: [Pending, Validating, Running, Completed, Failed, Unknown]
    message:
      description: The state as a sentence.
      type: string
    startTime:
      description: When it began.
      type: string
      format: date-time
    completionTime:
      description: When it ended.
      type: string
      format: date-time
    snapshotKey:
      description: Object key of the snapshot.
      type: string
    snapshotTime:
      description: When the snapshot that source.select chose was taken.
      type: string
      format: date-time
    failureReason:
      description: Why the restore has failed, as one word from the manual's list of reasons. It is empty in every other phase.
      type: string
    missingSealKeyID:
      description: Name of the seal key that the snapshot needs, if the servers have no key of that name.
      type: string
    readableSnapshotKey:
      description: With missingSealKeyID, the newest snapshot that was sealed with a key that the servers have.
      type: string
    snapshotSize:
      description: Bytes of the snapshot.
      type: integer
      format: int64
      minimum: 0
    undo:
      description: How the data from before this restore comes back. Absent where it replaces no data.
      type: object
      properties:
        snapshot:
          $ref: UpgradeSnapshot
          description: The snapshot that is taken before the restore; absent before the first attempt.
        target:
          description: spec.backup.target of the cluster when that snapshot was taken.
          type: object
          x-kubernetes-preserve-unknown-fields: true
        copyOf:
          description: The original, if the cluster was its copy until this restore. A restore of that snapshot isolates the cluster again.
          type: string
        unavailable:
          description: Why there is no such snapshot, so that the restore cannot be undone.
          type: string
    execution:
      description: The one run of this restore and how far it is known to have come.
      type: object
      nullable: true
      required: [jobName, operationID, stage]
      properties:
        operationID:
          description: Id of the run, the UID of this object.
          type: string
        stage:
          description: >-
            How far the restore has come. Unknown means that it may have run, and will not be run again.
          type: string
          enum: [Prepared, Committed, Created, TerminalObserved, FollowThroughComplete, Unknown]
        targetUID:
          description: UID of the cluster, so that a new one of the same name is not taken for it.
          type: string
        jobName:
          description: Name of the Job.
          type: string
        jobUID:
          description: UID of the Job.
          type: string
        preparedAt:
          description: When everything was checked.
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
          description: How the Job ended.
          type: string
          enum: [Succeeded, Failed]
        terminalObservedAt:
          description: When the operator recorded the Job's result.
          type: string
          format: date-time
        followThroughCompletedAt:
          description: When the recovery after the restore was done.
          type: string
          format: date-time
    submissionClaim:
      description: Written by the Job just before it sends the snapshot, so that it is sent at most once.
      type: object
      nullable: true
      required:
      - claimedAt
      - digest
      - podUID
      - size
      - targetContainerID
      - targetPodIP
      - targetPodName
      - targetPodUID
      properties:
        podUID:
          description: UID of the pod that sends.
          type: string
        targetPodName:
          description: Name of the OpenBao pod that receives.
          type: string
        targetPodUID:
          description: UID of the OpenBao pod that receives.
          type: string
        targetPodIP:
          description: Address of the OpenBao pod that receives.
          type: string
        targetContainerID:
          description: Id of the OpenBao container that receives.
          type: string
        targetClusterID:
          description: Id that OpenBao gave the cluster's data before the restore.
          type: string
        key:
          description: Object key of the snapshot, where source.select chose it.
          type: string
        takenAt:
          description: When that snapshot was taken.
          type: string
          format: date-time
        recoveryLogin:
          description: What the snapshot's manifest says of the operator's login, for spec.restoreFrom of a cluster.
          type: string
        digest:
          description: SHA-256 of the bytes that are sent.
          type: string
          pattern: ^sha256:[a-f0-9]{64}$
        size:
          description: Bytes that are sent.
          type: integer
          format: int64
          minimum: 1
          maximum: 5497558138880
        claimedAt:
          description: When it was written.
          type: string
          format: date-time
    restart:
      description: >-
        Restart of all servers: after an administrator chose Resume, or because the data is another cluster's.
      type: object
      nullable: true
      required: [pods]
      properties:
        pods:
          description: The pods as they were, in any order.
          type: array
          minItems: 1
          maxItems: 1024
          x-kubernetes-list-type: atomic
          items:
            description: One pod.
            type: object
            required: [name, statefulSetUID, uid]
            properties:
              name:
                description: Name.
                type: string
              uid:
                description: UID; another UID means that it was replaced.
                type: string
              statefulSetUID:
                description: UID of its StatefulSet.
                type: string
        completedAt:
          description: When all had been replaced and were Ready.
          type: string
          format: date-time
    target:
      description: The new cluster, with clusterTemplate.
      type: object
      nullable: true
      required: [reservedAt]
      properties:
        reservedAt:
          description: When its creation was decided.
          type: string
          format: date-time
        uid:
          description: UID of the OpenBaoCluster.
          type: string
        dataPVCUID:
          description: UID of its data claim.
          type: string
        bootstrapClusterID:
          description: Cluster id before the restore.
          type: string
        appliedAt:
          description: When it reported the expected cluster id.
          type: string
          format: date-time
        cleanup:
          description: Deletion of a Disposable cluster.
          type: string
          enum: [Pending, Complete, Failed]
    administratorDisposition:
      description: >-
        What an administrator chose after Unknown: Resume restarts the servers and goes on, Abandon leaves
        the cluster paused.
      type: string
      enum: [Resume, Abandon]
    conditions:
      $ref: Conditions
      description: Conditions such as RestoreComplete, RestoreConfigurationReady and OperationLockOverride.
