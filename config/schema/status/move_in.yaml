# A move from other servers.

MoveInStatus:
  description: The move from the servers that spec.moveFrom names.
  type: object
  nullable: true
  properties:
    phase:
      description: Step of the move; Idle when it is over, or was taken back.
      type: string
      enum:
      - Idle
      - Preflight
      - DeployingGreen
      - JoiningMesh
      - Syncing
      - Promoting
      - DemotingBlue
      - Cleanup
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
      description: >-
        Seconds of the present phase during which spec.paused was true; they do not count towards its
        deadline.
      type: integer
      format: int64
      minimum: 0
    pausedAt:
      description: Since when spec.paused holds the move; absent while it does not.
      type: string
      format: date-time
    version:
      description: Version of the old servers.
      type: string
    seal:
      description: Type of the old servers' seal.
      type: string
    ownSealSince:
      description: >-
        Since when the new servers start with the seal in spec.unseal. It is set only if people unseal the old
        servers by hand (Shamir), because the new servers then join without a seal of their own.
      type: string
      format: date-time
    oldServers:
      description: The old servers, as they were found when the move began.
      type: array
      maxItems: 16
      items:
        description: One old server.
        type: object
        required: [id, address]
        properties:
          id:
            description: Its id in Raft.
            type: string
          address:
            description: Its API address, as spec has it.
            type: string
          clusterAddress:
            description: Its address in Raft.
            type: string
    syncedSince:
      description: Since when every new server has had all data.
      type: string
      format: date-time
    promotionApprovedAt:
      description: When a person approved that the new servers take over.
      type: string
      format: date-time
    leadingSince:
      description: Since when a new server leads, and only new ones vote.
      type: string
      format: date-time
    releaseApprovedAt:
      description: When a person approved that the old servers leave.
      type: string
      format: date-time
    wayBack:
      description: Open while the move can be taken back, Closed once an old server may have left Raft.
      type: string
      enum: [Open, Closed]
    leader:
      description: Raft id of the server that led when the operator last checked.
      type: string
    elections:
      description: How often leadership was seen to move.
      type: integer
      format: int32
      minimum: 0
    removing:
      description: true while the new servers are removed, because the move is taken back.
      type: boolean
    waitingFor:
      description: What has to happen next, as a sentence.
      type: string
    waitingReason:
      description: The same in one CamelCase word.
      type: string
    waitingSince:
      description: Since when it waits for that.
      type: string
      format: date-time
    checks:
      $ref: Checks
      description: Checks before the move and what they found.
      items:
        properties:
          verdict:
            description: >-
              Result of the check. Refused means that it found a reason not to move. Unknown means that it
              could not run, which counts as not passed. Overridden means that it did not pass, but
              spec.upgrade.skipChecks names it.
    failure:
      $ref: Failure
      description: >-
        Why it takes longer than it should, or was taken back; absent while it goes on.
      properties:
        reason:
          description: One CamelCase word for the problem.
        message:
          description: What is wrong, as a sentence.
    completedAt:
      description: When the last old server had left; from then on this is an ordinary cluster.
      type: string
      format: date-time
