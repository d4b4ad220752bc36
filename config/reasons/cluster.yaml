title: The state of a cluster
reasons:
  AsSpecified:
    under: [Ready=True, Degraded=False]
    means: As many servers run as spec asks for, with its settings, and all are ready. Volumes may still be growing.
  AllReplicasReady:
    under: [Available=True]
    means: Every server is ready. The message mentions a pending restart.
  NotReady:
    under: [Available=False, Ready=False]
    means: &NotReady Some or all servers are not ready. Degraded says why, once that is known.
  NoReplicasReady:
    under: [Available=False]
    means: *NotReady
  Ready:
    under: [IngressIntegrationReady=True, TLSReady=True, NodeSecurityCapabilityMismatch=False, OpenBaoRestore]
    means: What the condition checks is in order. For TLSReady, the certificate has all names of the servers.
  Reconciling:
    under: [Degraded=False]
    means: No problem is known, and the cluster is not Ready yet.
  Idle:
    under: [Reconciling=False]
    means: Nothing is being changed.
  WaitingForTurn:
    under: [RequestsWaiting=True]
    means: >-
      A restore, a restart, a backup or an edit [waits](../operations/waiting.md) for what the message names, and begins by itself
      afterwards. The condition is absent while nothing waits.
    do: Before you resume or promote, take back what you no longer want.
  NotStalled:
    under: [Stalled=False]
    means: Nothing of this kind is under way.
  InProgress:
    under: [Upgrading=True, BackingUp=True, Restoring=True, MovingIn=True, status.backup.restoreTest, OpenBaoRestore]
    means: The operation runs; the message says what it waits for.
  Stalled:
    under: [Reconciling=False]
    means: Condition Stalled says why nothing proceeds.
  SpecChanged:
    under: [Reconciling=True, Stalled=False]
    means: >-
      An edit is being applied. If it does not help a stalled cluster, Stalled is True again after 15 s, so Helm and Flux do not blame
      your correction for the old failure.
  Paused:
    under: [Available=Unknown, Degraded=False, OpenBaoSealed=Unknown, OpenBaoLeader=Unknown, TLSReady=Unknown, Paused=True, Ready=Unknown, Reconciling=False, Stalled=False, OpenBaoRestore, Event, status.upgrade, status.blueGreen, status.moveIn]
    means: >-
      `spec.paused` is set: nothing is checked, repaired, restarted or rotated, and deadlines are suspended. Deletion works. The phase
      is empty while servers are missing.
    do: Set it to `false`.
  Deleting:
    under: [Available=False, Ready=False, Reconciling=True, Event]
    means: The cluster is being deleted; the message says what that waits for.
  Running:
    under: [Event]
    means: &Running The cluster entered this `status.phase`.
  Recovering:
    under: [Event]
    means: *Running
  Failed:
    under: [Event]
    means: *Running
  Recovered:
    under: [Event, OpenBaoRestore]
    means: The named problem is over, or a restore has released the recovered cluster.
  Unknown:
    under: [OpenBaoInitialized=Unknown, OpenBaoSealed=Unknown, TLSReady=Unknown]
    means: No server answers, or the Secrets have not been read.
  ChangeUndone:
    under: [Event]
    means: Somebody changed or deleted an object of the operator, which put it back.
    do: Edit the OpenBaoCluster instead.
  ForeignObject:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    blocks_ready: true
    means: An object with a name that the cluster needs belongs to somebody else, and was left alone.
    do: >-
      Rename or delete it, or rename the cluster. For servers of the other API group, `kubectl baokeeper status` prints the command that [moves
      them](../install.md#change-the-api-group).
  CRDOutdated:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: >-
      The CRDs are of another release and lack status fields. No upgrade, backup, restore or new cluster that needs such a field
      proceeds. Sometimes only an Event and the log can say so.
    do: Run `helm upgrade` with `crds.install` on, or this release's `baokeeper crds apply`. Operations resume within a minute.
  StatusRefused:
    under: [Degraded=True, Event]
    means: >-
      The API server rejects the status, so nothing begins that must be recorded there. Before Kubernetes 1.33 this happens when spec
      breaks a rule of another release's CRDs. Usually only an Event says so.
    do: Install this release's CRDs, or correct the named field.
  OtherAPIGroup:
    under: [Event]
    means: This operator does not serve the cluster's API group.
    do: "[Change the group](../install.md#change-the-api-group)."
  TakenOver:
    under: [Event]
    means: &TakenOver Clusters were [taken over](../takeover.md) from another operator or API group, or given back.
  GivenBack:
    under: [Event]
    means: *TakenOver
  OperationLockBlocked:
    under: [OpenBaoRestore, Event, status.backup, status.upgrade, status.blueGreen]
    means: Another operation holds the lock; the message says which, and since when.
    do: Nothing. The operation begins when the other has finished.
  HeldByBackup:
    under: [OperationLockBlocked=True]
    means: &HeldByBackup An upgrade waits for that operation.
  HeldByRestore:
    under: [OperationLockBlocked=True]
    means: *HeldByBackup
  HeldByOperation:
    under: [OperationLockBlocked=True]
    means: *HeldByBackup
  ProductionReady:
    under: [ProductionReady=True]
    means: The profile is Hardened, and a KMS has the seal key.
  DevelopmentProfile:
    under: [SecurityRisk=False, ProductionReady=False]
    means: "The profile is Development. Under SecurityRisk: no root token is stored."
    do: Keep no production data in it.
  RootTokenStored:
    under: [SecurityRisk=True, ProductionReady=False]
    means: The root token is in a Secret. This is checked hourly, and when an annotation of the cluster changes.
    do: Once another login works, revoke it and delete the Secret.
  AuditLogHasSecrets:
    under: [SecurityRisk=True]
    means: An audit device has `options.log_raw`, so it writes secrets and tokens in plain text, also those of the operator's logins.
    do: Remove that option, and change the secrets that the log has.
  TransitWithoutTLS:
    under: [SecurityRisk=True]
    means: "`spec.unseal.transit.address` begins with `http://`, so the servers send their token and the key of the data without encrypting them."
    do: Use an `https://` address, unless a service mesh encrypts that traffic.
  OperatorAudienceShared:
    under: [SecurityRisk=True]
    means: >-
      The operator's role takes an audience that servers of other clusters get too, and its policy may not
      [rebind the role](../operations/login.md#the-audience-of-the-operators-token).
    do: Run `kubectl baokeeper create-login` with an administrator's token.
  RecoveryLoginEnabled:
    under: [SecurityRisk=True]
    means: A Hardened cluster has [the recovery login](../operations/from-a-bucket.md#the-recovery-login), and nobody has chosen that.
    do: Set annotation `openbao.org/recovery-login` to `"false"` to switch it off, or to `"true"` to keep it.
  RecoveryLoginSaltPublic:
    under: [SecurityRisk=True]
    means: >-
      Backup Jobs cannot read a random salt for [the recovery login](../operations/from-a-bucket.md#the-recovery-login), so its
      Secret alone lets somebody log in as the operator.
    do: >-
      Run `kubectl baokeeper create-login`, and remove `spec.backup.tokenSecretRef` and `spec.backup.image`. Or switch the
      recovery login off.
  LoginKeysUnknown:
    under: [SecurityRisk=Unknown, Event]
    means: The operator cannot read whom one of its mounts trusts, usually because an earlier release wrote its policy.
    do: Run `kubectl baokeeper create-login` with an administrator's token.
  EtcdEncryptionUnknown:
    under: [EtcdEncryptionWarning=Unknown]
    means: The operator cannot see whether the API server encrypts Secrets.
    do: Ask its administrator.
