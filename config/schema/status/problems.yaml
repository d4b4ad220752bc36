# What is wrong with a cluster, and what a person can do.

Problem:
  description: One thing that is wrong, or that waits for a person.
  type: object
  properties:
    reason:
      description: The problem in one CamelCase word, for example QuorumLost. kubectl baokeeper explain REASON says more.
      type: string
    class:
      description: How bad it is, from the worst to the least.
      type: string
      enum: [DataAtRisk, Outage, StoppedOperation, ReducedRedundancy, Notice]
    subjects:
      description: The servers or objects that it is about; absent where it is about the whole cluster.
      type: array
      items:
        description: A name, such as that of a pod.
        type: string
    since:
      description: When the operator first reported it.
      type: string
      format: date-time
    message:
      description: What is wrong, and what to do.
      type: string
    needsPerson:
      description: true when waiting alone does not help.
      type: boolean
    waysOut:
      description: What a person can do, the best first. kubectl baokeeper status prints them as commands.
      type: array
      items:
        $ref: WayOut

WayOut:
  description: One thing that a person can do about a problem.
  type: object
  properties:
    action:
      description: What to do, for example Wait, Repair, EditSpec, Annotate, Delete, Retry, Rollback or Recover.
      type: string
      enum: [Wait, Repair, ReadLog, BringBack, EditSpec, Annotate, Delete, CreateSecret, Retry, Rollback, Promote, Acknowledge, Recover,
             Rejoin, Replace, Backup, SaveSnapshot, ListBackups, ResumeRestore, AbandonRestore, Restart, Resume, CreateLogin, TakeKit,
             ListLeases, EnterKeys, RunBao]
    subject:
      description: The object, field or annotation to do it with, for example pod/vault-0 or spec.replicas.
      type: string
    value:
      description: The new value of that field or annotation, or the arguments of the action.
      type: string
    when:
      description: When to do it, or to what end; absent where that is obvious.
      type: string
