title: Results of Jobs
reasons:
  BadInput:
    under: [Job]
    means: The Job's flags, token or CA file are unusable.
  LoginRefused:
    under: [Job]
    means: OpenBao lacks the mount or role, or the role is bound to another ServiceAccount.
    do: >-
      [Create them](../operations/backup.md#a-login-for-the-jobs). If it worked before, check [the signing
      keys](../operations/login.md#when-the-api-servers-signing-keys-change).
  TwoLeaders:
    under: [Job]
    means: &TwoLeaders The Job found no single, unsealed leader.
    do: &TwoLeaders-do >-
      See [no leader](../runbooks/no-leader.md) and [sealed servers](../runbooks/servers-sealed.md). If the servers are healthy, check
      network policies.
  ServersSealed:
    under: [Job]
    means: *TwoLeaders
    do: *TwoLeaders-do
  ServersUnreachable:
    under: [Job]
    means: *TwoLeaders
    do: *TwoLeaders-do
  Interrupted:
    under: [Job]
    means: The Job received SIGTERM.
  ReportUnwritable:
    under: [Job]
    means: The Job could not write its report.
  NotLeader:
    under: [Job]
    means: The server no longer leads, so no step-down was sent.
  NoAnswer:
    under: [Job]
    means: &NoAnswer After a step-down the leader is unknown, unchanged or missing.
  StillLeader:
    under: [Job]
    means: *NoAnswer
  NobodyLeads:
    under: [Job]
    means: *NoAnswer
  WrongLeader:
    under: [Job]
    means: Leadership kept returning to the other colour.
  AlreadyVoter:
    under: [Job]
    means: A Green server votes or leads before its promotion.
  OldData:
    under: [Job]
    means: A server cannot join with stale or foreign data.
  NotJoined:
    under: [Job]
    means: &NotJoined A server is not in Raft, or has no vote yet.
  NotVoter:
    under: [Job]
    means: *NotJoined
  StrangeVoter:
    under: [Job]
    means: A voter is neither Blue nor Green.
  NoIndex:
    under: [Job]
    means: &NoIndex A server reports no index, or lags too far.
  NotSynced:
    under: [Job]
    means: *NoIndex
  QuorumAtRisk:
    under: [Job]
    means: &QuorumAtRisk Too few current voters would remain, or too few of Blue for a rollback.
  BelowQuorum:
    under: [Job]
    means: *QuorumAtRisk
  NotTakenUp:
    under: [Job]
    means: The leader accepted a change that did not take effect.
  IsLeader:
    under: [Job]
    means: The server to remove still leads.
  OneWay:
    under: [Job]
    means: A newer version leads, so the older one cannot.
