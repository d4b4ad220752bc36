title: Raft and leadership
reasons:
  LeaderFound:
    under: [OpenBaoLeader=True]
    means: Exactly one server leads.
  LeaderNotAnswering:
    under: [OpenBaoLeader=Unknown, Available=Unknown, Ready=Unknown]
    means: >-
      The server that led last is Ready, and does not answer the operator (under Available and Ready: no server has said for 12 s that it leads).
      Clients may still be served.
    do: >-
      If this lasts, look for what refuses the operator: a network policy, a service mesh, or
      [a rate limit quota](../operations/health.md#rate-limit-quotas).
  LeaderUnknown:
    under: [OpenBaoLeader=Unknown, Upgrading=False, Degraded=True, status.backup, OpenBaoRestore, Job]
    recovery: docs/recovery/votes-not-moved.md
    means: No server or several claim to lead, or the leader's Raft configuration names another.
    do: >-
      Run `bao status` and `bao operator raft list-peers` on each. Two leaders for more than seconds suggest a network partition.
      `check-and-set parameter did not match` in the log means that a later version has led: bring its server up, or restore.
  MultipleLeaders:
    under: [OpenBaoLeader=False]
    means: Several servers have claimed to lead for 30 s.
    do: Use Service `NAME-active` meanwhile.
  NoLeader:
    under: [Available=False, Ready=False, status.backup, Job, Request]
    means: "No server leads (under Available: for 12 s), so nothing can be read or written."
    do: See Degraded and [no leader](../runbooks/no-leader.md).
  QuorumLost:
    under: [Degraded=True, Upgrading=False, Stalled=True, Event]
    recovery: docs/recovery/votes-not-moved.md
    means: A majority is down or cut off, or would be after an upgrade's next step or rollback. Or the servers wait, because [their standby may have later writes](../operations/standby.md#the-primary-loses-its-data).
    do: >-
      Bring the named pods back. If their nodes or volumes are gone for good, see [when the worst
      happens](../recovery/worst-day.md). The cluster is Stalled if their volumes are empty, or if their nodes
      have not responded for five minutes. Pods that have no node do not make it Stalled.
  LeaderCannotServe:
    under: [Available=False, Degraded=True, OpenBaoLeader=False, Ready=False, Event]
    means: >-
      The leader looks healthy, but its requests hang or fail, because its disk or an audit device does. The message says why it was not
      [killed](../operations/health.md#a-leader-that-does-not-serve).
    do: >-
      If the other servers are Ready, delete the leader's pod. Then repair the disk or the device.
  ServerNotServing:
    under: [Degraded=True, Event]
    means: The named disk, audit device or network of a server hangs or fails. Its pod is not Ready if another server does better.
    do: Repair the disk, its node or the device. [More](../operations/health.md).
  HungLeaderKilled:
    under: [Event]
    means: A leader did not serve, and the program in its pod killed it so that another server could lead.
  NoLeaderElected:
    under: [Degraded=True, Event]
    means: A majority of the servers runs and is unsealed, and none leads. No data is lost.
    do: >-
      Kill a former leader that hangs, or repair the network between the pods (port 8201). Servers that an earlier release has started must also reach
      the API server. A server that has just joined or was removed has no vote: if too few vote, bring the others back, or run `kubectl baokeeper
      recover`.
  ServerDataDiffers:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    blocks_ready: true
    means: Servers with [older volumes](../operations/return.md#velero) have elected each other, and this one had applied later writes. Its data differs for good, so it is stopped.
    do: >-
      [Replace its volume](../operations/volumes.md#one-server), which gives those writes up. `kubectl baokeeper status` prints the command.
  ServerCannotLead:
    under: [Upgrading=False, Degraded=True, Stalled=True, OpenBaoRestore, Event]
    means: >-
      A server's [setup after unsealing failed](../operations/rolling-upgrade.md#a-server-that-cannot-lead). The message has the error.
    do: >-
      Correct spec or revert the edit; that restarts the affected servers, even without a leader. If the cause was elsewhere, delete the
      pods that report it. Then retry a stopped upgrade.
  ActiveLabelCorrected:
    under: [Event]
    means: The operator corrected the pod label by which Services find the leader.
  ServersJoining:
    under: [Reconciling=True]
    means: New servers are joining, or wait for their votes.
  JoinPending:
    under: [Degraded=True]
    means: &JoinPending A server cannot reach a leader.
    do: &JoinPending-do Check the leader, DNS, and ports 8200 and 8201 between pods.
  JoinWaitsForLeader:
    under: [Degraded=True, Event]
    means: *JoinPending
    do: *JoinPending-do
  JoinInterrupted:
    under: [Degraded=True]
    means: A server stopped while joining. Its volume has no data and is replaced.
  ServerNotInCluster:
    under: [Degraded=True, Event]
    means: >-
      A running server was removed from Raft, by hand or by autopilot, and has old data. This is noticed within seven minutes of
      the next write.
    do: Delete PVC `data-POD` and the pod; it rejoins empty.
  CheckingVotes:
    under: [Ready=False, Reconciling=True]
    means: The servers have changed, and the operator has not read the Raft configuration since.
  VotersMissing:
    under: [Ready=False, Reconciling=True, Degraded=True, Stalled=True, Event]
    blocks_ready: true
    means: >-
      A server of `spec.replicas` does not vote, or is about to lose its vote. The operator
      [promotes it](../operations/votes.md) once it has caught up.
    do: >-
      Nothing, unless a server does not catch up, or the operator may not change votes. Then `kubectl baokeeper status` prints the commands: run them
      one at a time, while the servers are up. Or give policy `openbao-operator` update on `sys/storage/raft/promote` and `sys/storage/raft/demote`.
  UnexpectedVoter:
    under: [Ready=False, Reconciling=True, Degraded=True, Stalled=True, Event]
    blocks_ready: true
    means: >-
      A standby's server, a read replica or an unknown server votes, or is about to. The operator
      [demotes it](../operations/votes.md) when the quorum holds without it.
    do: >-
      Bring back servers that are away. If the operator may not change votes, `kubectl baokeeper status` prints the commands.
  ServerPromoted:
    under: [Event]
    means: The operator took one of the cluster's servers off OpenBao's list of non-voters.
  ServerDemoted:
    under: [Event]
    means: The operator put a server that must not vote on OpenBao's list of non-voters.
  ServersLeaving:
    under: [Reconciling=True, Upgrading=False, Degraded=True]
    means: More servers run than `spec.replicas` asks for. They leave one by one, before any upgrade.
  ServerRemoved:
    under: [Event]
    means: A surplus server or read replica has left Raft. Its volume is deleted.
  ShrinkBlocked:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: "No server may leave: nobody leads, or one that stays does not vote and follow."
    do: >-
      Bring the named server back, or give it a new volume as `kubectl baokeeper status` says. A replacement of volumes waits for the shrink.
  RaftKnowsOldNames:
    under: [Degraded=True, Event]
    means: The volumes were copied from another namespace, and Raft has the old DNS names, so nobody is elected.
    do: >-
      Run [`kubectl baokeeper recover`](../recovery/from-a-survivor.md), which loses nothing here. Then `kubectl baokeeper
      create-login` binds the Jobs' roles to the new namespace.
  StaleCache:
    under: [Degraded=True, Event]
    means: >-
      A server [caught up by a snapshot](../operations/read-replicas.md#after-catching-up-by-a-snapshot) and has waited 90 s for its
      restart, or 10 s as one of two voters.
    do: >-
      Bring the other servers back. The operator restarts a server at most once in five minutes. With two voters, run `bao operator step-down`, or
      delete the pod when writes may stop for 15 s.
  AutopilotRefused:
    under: [Degraded=True]
    blocks_ready: true
    means: The servers refused `spec.configuration.raft.autopilot`.
    do: Correct it.
  AutopilotConfigJWTPrerequisitesMissing:
    under: [Degraded=True]
    means: The operator cannot log in to a self-initialized cluster, or may not write its autopilot settings.
    do: >-
      Run `kubectl baokeeper create-login`, or check role and policy `openbao-operator` of mount `jwt-operator`.
  AutopilotNotSent:
    under: [Degraded=True, Event]
    means: >-
      The autopilot settings changed (`minQuorum` follows `spec.replicas`), and the operator has neither `selfInit.oidc` nor a valid
      root token.
    do: >-
      `kubectl baokeeper status` prints the commands that send them and set annotation `openbao.org/autopilot-sent`. Or put a token into Secret
      `NAME-root-token`, with key `token` and label `openbao.org/cluster=NAME`.
  AllReadReplicasReady:
    under: [ReadReplicasReady=True]
    means: &AllReadReplicasReady All read replicas are ready, or not all.
  ReadReplicasNotReady:
    under: [ReadReplicasReady=False, Ready=False]
    means: *AllReadReplicasReady
  ReadReplicasChanging:
    under: [Reconciling=True, Ready=False]
    means: Read replicas start, restart or leave.
  ReadReplicasStopped:
    under: [Event]
    means: Read replicas stop for a restore or a seal change.
  ReadReplicaNotReady:
    under: [Degraded=True, Event]
    means: A read replica does not start, join or unseal. The others get no new settings or version meanwhile. The voters serve.
    do: Repair it, [empty its volume](../operations/read-replicas.md#when-one-is-not-ready), or ask for fewer.
  ReadReplicasBlocked:
    under: [Degraded=True, Stalled=True, Event]
    blocks_ready: true
    means: The PVC of a read replica may hold another cluster's data.
    do: >-
      Delete the PVC and its pod if you do not need that data. The read replica then joins with an empty volume.
