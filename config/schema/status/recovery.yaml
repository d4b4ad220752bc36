# Recovery from a surviving volume, and the second site.

RecoveryStatus:
  description: The last recovery from a surviving volume, which annotation openbao.org/recover asks for.
  type: object
  nullable: true
  properties:
    phase:
      description: Step of the recovery; Idle when it has ended.
      type: string
      enum: [Idle, Survey, AwaitingApproval, Fencing, Saving, Recovering, Regrowing]
    request:
      description: Value of the annotation that was handled last.
      type: string
    operationID:
      description: Id of this attempt, which begins by reading the volumes.
      type: string
    startTime:
      description: When the present phase began.
      type: string
      format: date-time
    generation:
      description: >-
        How often the servers were replaced by a recovery. It is part of their names, and Services select only
        this generation.
      type: integer
      format: int32
      minimum: 0
    nextGeneration:
      description: The generation that is being prepared.
      type: integer
      format: int32
      minimum: 0
    rejoin:
      description: true where the new servers start empty and join spec.standby.peer, so that no volume is copied.
      type: boolean
    volumes:
      description: What the survey found on each data volume.
      type: array
      maxItems: 256
      items:
        description: One volume.
        type: object
        required: [server]
        properties:
          server:
            description: Its pod. The PVC is called data-POD.
            type: string
          claimUID:
            description: UID of the PVC.
            type: string
          node:
            description: Node of its pod.
            type: string
          state:
            description: Data, Empty, or Unreadable with a message.
            type: string
            enum: [Data, Empty, Unreadable]
          term:
            description: Raft term of its last entry.
            type: integer
            format: int64
            minimum: 0
          index:
            description: Raft index of its last entry.
            type: integer
            format: int64
            minimum: 0
          lastWrite:
            description: When the leader appended that entry; absent where the log is empty.
            type: string
            format: date-time
          setAside:
            description: true where its server had left before the quorum was lost.
            type: boolean
          message:
            description: Why it could not be read.
            type: string
    proposed:
      description: The server with the newest data, by term and then index.
      type: string
    writesLostFrom:
      description: Writes that were acknowledged after this time may be missing on the proposed or chosen volume.
      type: string
      format: date-time
    highestIndex:
      description: Highest Raft index that the operator saw applied before the quorum was lost.
      type: integer
      format: int64
      minimum: 0
    nonce:
      description: To approve, set annotation openbao.org/recover-from to SERVER:NONCE.
      type: string
    refusedApproval:
      description: Last value of annotation openbao.org/recover-from that was refused.
      type: string
    survivor:
      description: The server whose data was chosen.
      type: string
    approvedAt:
      description: When it was chosen.
      type: string
      format: date-time
    waitingFor:
      description: What has to happen next, as a sentence.
      type: string
    waitingReason:
      description: The same in one CamelCase word.
      type: string
    completedAt:
      description: When all servers were back; absent where the recovery ended otherwise.
      type: string
      format: date-time
    message:
      description: How it ended, as a sentence.
      type: string

StandbyStatus:
  description: The role of this cluster in its pair with spec.standby.peer.
  type: object
  nullable: true
  properties:
    phase:
      description: >-
        Leading on the primary and Following on the standby; the other phases are transitions between these
        two.
      type: string
      enum: [Joining, Following, TakingOver, Leading, HandingOver]
    startTime:
      description: When the present phase began.
      type: string
      format: date-time
    nonce:
      description: The value that annotations openbao.org/switch-over and openbao.org/rejoin need. It works once.
      type: string
    peer:
      description: spec.standby.peer as it was last seen, in case the field is removed too early.
      type: object
      properties:
        name:
          description: Its name.
          type: string
        namespace:
          description: Its namespace.
          type: string
        cidrs:
          description: Its address ranges.
          type: array
          items:
            description: One range.
            type: string
        caSecret:
          description: The Secret with its CA.
          type: string
    peerLeader:
      description: The peer's server that leads; absent while none does or none answers.
      type: string
    peerServers:
      description: The peer's servers in Raft, when they were last seen.
      type: array
      maxItems: 256
      items:
        description: One server.
        type: object
        required: [name]
        properties:
          name:
            description: Its pod.
            type: string
          version:
            description: Its version.
            type: string
    lagMilliseconds:
      description: >-
        Upper bound on how far the slowest server of a standby was behind at measuredAt. It is written again
        only when it changes much; the metric is always current.
      type: integer
      format: int64
      minimum: 0
    measuredAt:
      description: When that lag was measured.
      type: string
      format: date-time
    behindSince:
      description: While a standby lags or cannot see the primary, the last time at which it had all writes.
      type: string
      format: date-time
    wasAhead:
      description: >-
        A server of this standby had applied entries that the primary does not have, so its data differs from
        the primary's until it rejoins or is promoted.
      type: boolean
    cannotForwardTo:
      description: >-
        The leader, with the time of its election, to which a server of this standby cannot forward although it
        has that leader's index. If this lasts until the next election, wasAhead is set.
      type: string
    switchRequestedAt:
      description: When a switch-over was requested; absent once it has begun.
      type: string
      format: date-time
    waitingFor:
      description: What is wrong or has to happen next, as a sentence.
      type: string
    waitingReason:
      description: The same in one CamelCase word.
      type: string
    message:
      description: Why the last request was refused.
      type: string
