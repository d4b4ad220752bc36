title: Initialization and login
reasons:
  Initializing:
    under: [Reconciling=True, Ready=False, Event]
    means: The cluster is being created.
  Initialized:
    under: [OpenBaoInitialized=True, Event]
    means: The cluster has been initialized, which happens once.
  NotInitialized:
    under: [OpenBaoInitialized=False, ProductionReady=False]
    means: "The cluster is not initialized yet. Under ProductionReady: its first spec was refused; see Degraded."
  InitializationFailed:
    under: [Degraded=True, Event]
    means: The server refused initialization; with an HSM, usually for a wrong PIN or key name.
    do: Correct `spec.unseal` or its Secret. Only then does the operator retry, because wrong PINs lock an HSM.
  RootTokenLost:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: The server is initialized, but the answer was lost or somebody else initialized it.
    do: >-
      Create Secret `NAME-root-token` (key `token`, label `openbao.org/cluster=NAME`). Without the token, start over: delete PVC
      `data-NAME-0` and pod `NAME-0`.
  RootTokenInvalid:
    under: [Degraded=True]
    means: The server does not know the token in the Secret.
    do: Put the right token there, or start over as for RootTokenLost.
  RootTokenSecretExists:
    under: [Degraded=True]
    means: The server is empty, and Secret `NAME-root-token` belongs to another cluster.
    do: Delete or rename the Secret.
  VolumesOfAnotherLife:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: Server 0 is empty while others have data. Initializing it would start a second cluster.
    do: Restore its volume, or delete the other PVCs if their data is not needed.
  InitValueMissing:
    under: [Degraded=True, Event]
    means: A Secret or key of `spec.selfInit.requests[].dataFrom` is missing. No server starts, because a failed first start is final.
    do: Create it.
  SelfInitFailed:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: A request of `spec.selfInit` failed, so that server can never start. It is retried with backoff.
    do: >-
      Correct the request, which then runs at once on a new volume. If the cluster or pod was deleted meanwhile, delete the volume
      yourself.
  SelfInitChanged:
    under: [Degraded=True, Event]
    means: >-
      `spec.selfInit` is read once, so the edit has no effect. `status.workload.selfInit.applied` keeps whether there is a login, and
      its audience.
    do: Revert it, and make the change in OpenBao.
  NobodyCanSignIn:
    under: [Degraded=True, Event]
    means: "`spec.selfInit.requests` creates no login for people."
    do: Add [one](../operations/login.md); if a server has started, recreate the cluster. A restored snapshot brings its own logins.
  LoginKeysNotFollowed:
    under: [Degraded=True, Event]
    means: >-
      The operator's policy, written by an earlier release or another operator, lacks rights. After the API server's signing keys
      change, neither operator nor Jobs can log in. The message says if upgrades to 2.7 are affected.
    do: >-
      Run `kubectl baokeeper create-login` with an administrator's token [before
      then](../operations/login.md#when-the-api-servers-signing-keys-change). On EKS the keys change every seven days.
  OperatorLoginRefused:
    under: [Degraded=True, Event]
    means: OpenBao refuses the logins of the operator and its Jobs.
    do: >-
      Run `kubectl baokeeper create-login` with an administrator's token. It installs the API server's current signing keys, whose change is the usual
      cause.
  LoginTrustsStranger:
    under: [Degraded=True, Event]
    means: >-
      One of the operator's mounts [trusts a signing key](../operations/login.md#whom-the-mounts-trust) that is neither this
      Kubernetes' nor the peer's: that of a removed standby, of a lost Kubernetes, or one that somebody added.
    do: >-
      `kubectl baokeeper status` prints the command that replaces the keys or disables the mount. If nobody knows the key, look in the audit log for
      logins at that mount.
  PoliciesReplaced:
    under: [Event]
    means: The operator's policies lacked rights, or were an earlier release's, and were replaced.
  RootTokenMissing:
    under: [Request]
    means: &RootTokenMissing The operator has no root token or JWT role to log in with.
  OperatorLoginMissing:
    under: [Request]
    means: *RootTokenMissing
  OIDCDiscoveryIncomplete:
    under: [Request]
    means: The API server publishes no issuer or key for ServiceAccount tokens.
  LoginCreated:
    under: [Event]
    means: The operator and its Jobs got [logins of their own](../operations/login.md) on request.
  LoginNotCreated:
    under: [Event]
    means: These logins could not be created; `status.workload.login.error` says why.
    do: Correct that, and run `kubectl baokeeper create-login`.
