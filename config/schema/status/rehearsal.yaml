# The rehearsal of an upgrade on a copy of the data.

RehearsalStatus:
  description: The rehearsal that is under way, or the result of the last one; absent when there is neither.
  type: object
  nullable: true
  properties:
    phase:
      description: Step of the rehearsal, in the order of docs/operations/rehearsal.md.
      type: string
      enum: [Checking, Preparing, Restoring, Reading, Upgrading, Passed, Failed]
    waitingFor:
      description: What the rehearsal waits for, as a sentence.
      type: string
    operationID:
      description: Eight hex digits that name this attempt; the name of its copy ends with them.
      type: string
    request:
      description: >-
        Value of annotation openbao.org/rehearse-upgrade that this answers; absent when an upgrade waits for the
        result.
      type: string
    retry:
      description: Value of spec.upgrade.requests.retry when it began. Another value asks for another rehearsal.
      type: string
    fromVersion:
      description: Version that the servers ran.
      type: string
    fromImage:
      description: Image that the servers ran.
      type: string
    targetVersion:
      description: Version that is rehearsed.
      type: string
    targetImage:
      description: Image that is rehearsed.
      type: string
    startTime:
      description: When it began.
      type: string
      format: date-time
    phaseStartedAt:
      description: When the step began; its deadline counts from here.
      type: string
      format: date-time
    completionTime:
      description: When it passed or failed.
      type: string
      format: date-time
    reason:
      description: Why it passed or failed, in one word.
      type: string
    message:
      description: The result, in sentences.
      type: string
    overridden:
      description: true when it failed and spec.upgrade.skipChecks let the upgrade begin all the same.
      type: boolean
    findings:
      $ref: Checks
      description: >-
        What was compared. Refused is a difference. Unknown could not be read before the upgrade either, or was too
        much to read, and does not stop it. Findings name paths, and never the value of a secret.
    before:
      $ref: RehearsedStart
      description: How the copy started with the version that the servers ran.
    after:
      $ref: RehearsedStart
      description: How the copy started with the target.

RehearsedStart:
  type: object
  properties:
    startSeconds:
      description: Seconds from the start of the container until its server led; absent means unknown.
      type: integer
      format: int64
      minimum: 0
    memoryBytes:
      description: Memory that the server held after its inventory was read; absent means unknown.
      type: integer
      format: int64
      minimum: 0
