# The order in which problems are reported: by class, and within a class from top to bottom.
# README.md describes the keys.

# What a pod reports while its server does not run. Those that Kubernetes adds later rank as Other.
groups:
  crashes: [ServerExits, OOMKilled, CrashLoopBackOff, StartError, RunContainerError, CreateContainerError, CreateContainerConfigError]
  image: [ImagePullBackOff, ErrImagePull, ErrImageNeverPull, InvalidImageName, ImageInspectError, ImageNotAvailable, RegistryUnavailable,
          SignatureValidationFailed]
  ended: [PodFailed, Evicted, AppArmor, OutOfcpu, ContainerStatusUnknown]
  unplaced: [Unschedulable, SchedulerError, SchedulingGated, ContainerCreating, PodInitializing]
  # What cannot go on, or cannot be checked, while no server leads.
  needs_leader: [JoinPending, JoinWaitsForLeader, VoterWithoutData, ShrinkBlocked, RestartBlocked, StaleCache, VotersMissing,
                 UnexpectedVoter, ReadReplicaNotReady, PeerChecksBlocked, StandbyMissing, AutopilotNotSent, Revoking]

classes:
  DataAtRisk:
  - reasons: [UnsealKeyMissing, UnsealKeyChanged, UnsealKeyInvalid]
    explains: [ServerSealed, PrerequisitesMissing]
    keeps_server_away: true
  - reasons: [SitesDiverged]
    explains: [QuorumLost, NoLeaderElected, PrimaryUnreachable, StandbyMissing, StandbyLagging, needs_leader]
  - reasons: [DataLost, VolumesOfAnotherLife]
    explains: [QuorumLost, NoLeaderElected, needs_leader]
  - reasons: [RestoreUnknown, RestoreHoldOrphaned]
    explains: [BackupBlocked]
  - reasons: [DeletionDuringMove, ServerDataDiffers, VolumeBeingDeleted]

  Outage:
  - reasons: [RecoveryBlocked]
    ways: [Recover]
  - reasons: [RaftKnowsOldNames, NoLeaderAfterReturn]
    explains: [QuorumLost, NoLeaderElected, needs_leader]
  - reasons: [QuorumLost]
    explains: [NoLeaderElected, LeaderUnknown, needs_leader]
    ways: [BringBack]
  - reasons: [NoLeaderElected]
    explains: [LeaderUnknown, needs_leader]
  - reasons: [LeaderCannotServe]
    explains: [ServerNotServing, needs_leader]
  - reasons: [PrimaryUnreachable]
    explains: [StandbyLagging, needs_leader]
  - reasons: [CopyNotIsolated, RestoreFromKeyMissing, RestoreFromRemoved, RestoreFromFailed, RootTokenSecretExists, InitValueMissing,
              SelfInitFailed, InitializationFailed, RootTokenLost, RootTokenInvalid]
    explains: [PrerequisitesMissing, ServerSealed, JoinPending, JoinWaitsForLeader]
  - reasons: [TLSCertificateExpired, TLSAuthorityExpired, ACMECertificateMissing]
  - reasons: [OtherDataInStore]

  StoppedOperation:
  # The operator does nothing, or a part of spec cannot come true.
  - reasons: [ProfileNotSet, FieldNotSupported, InvalidField]
    ways: [EditSpec]
  - reasons: [CRDOutdated, StatusRefused, Forbidden, ForeignObject]
    explains: [PrerequisitesMissing]
  - reasons: [SealCredentialsInvalid, ReferenceNotUsable, TLSSecretMissing, TLSSecretInvalid, ImageVerificationFailed]
    explains: [PrerequisitesMissing, CreateContainerConfigError, RestartBlocked]
    keeps_server_away: true
  - reasons: [LoginKeysNotFollowed, OperatorLoginRefused, RestoredLoginMissing]
    explains: [AutopilotConfigJWTPrerequisitesMissing]
    ways: [CreateLogin]
  - reasons: [SealKeysAwaited, SealHalfMoved, SealChanged]
    explains: [ServerSealed, RestartBlocked]
    keeps_server_away: true
  - reasons: [ServerCannotLead]
    explains: [RestartBlocked, crashes]
    keeps_server_away: true
  # An upgrade, a move or a replacement of volumes has stopped.
  - reasons: [BreakGlassRequired]
    ways: [Acknowledge]
  - reasons: [PodNotReady, GreenPodBroken, ImagePullFailed]
    explains: [image]
  - reasons: [PhaseUnknown, ExecutorRoleMissing, NoRoomForGreen, GreenNameTaken, GreenNotReady, GreenNotJoined, GreenNotSynced, NotInRaft,
              ValidationHookRunning, ValidationHookFailed, ValidationHookUnknown, ExecutorLoginRefused, ExecutorRightsMissing,
              VotersNotSettled, PromotionFailed, DemotionFailed, TrafficNotMoved, WorkloadNotOwned, CleanupFailed, LeaderUnknown,
              RestartInProgress, ServersLeaving, RehearsalDiffers, RehearsalTargetFails, RehearsalNotPossible, KMSNetworksMissing,
              OtherPolicyAllowsEgress, NetworkPolicyNotEnforced, IsolationNotProven, ImageVersionMismatch, PluginsDiffer,
              StandbyNotUpgraded, UpgradeNeedsQuorum, InvalidVersion, DowngradeBlocked, ForwardingBroken, BlueGreenVersionIncompatible,
              ClusterNotReady, StorageNotReady, ExecutorLoginFailed, SealRemoved, MountsRemoved, ConfigKeyRemoved, PreflightFailed,
              LeaderNotPlaced, PreUpgradeBackupFailed, OperationLockLost, TemplateNotRendered, StepDownFailed, StepDownTimeout,
              HealthCheckFailed, NotConverged, RevertRefused, VersionMismatch, NotDone]
  - reasons: [OldServersSecretMissing, OldServersRunVault, OldServersAway, OldTokenRefused, OldServersUnnamed, MoveVolumeLost,
              VersionsDiffer, SealsDiffer, UnsealKeysMissing, UnsealKeysRefused, AuditDevicesDiffer, MoveFromRemoved,
              MountUnreachable, TokenReviewNotAllowed]
  - reasons: [ReplacementFailed, DataDoesNotFit]
  # A restore has the lock, and the pod of its Job, or of the snapshot before it, does not start.
  - reasons: [RestoreJobNotScheduled, RestoreImageUnavailable, RestoreJobCannotStart, BackupJobNotScheduled, BackupImageUnavailable,
              BackupJobCannotStart]
    explains: [BackupBlocked]
  - reasons: [StorageInvalidSize, StorageShrinkNotSupported, StorageResizeFailed, StorageResizeNotSupported,
              StorageClassChangeNotSupported, AuditVolumeMissing, AutopilotRefused]
    ways: [EditSpec]
  - reasons: [ShrinkBlocked, ReadReplicasBlocked, StandbyBlocked, StandbyLoginRefused, CiliumMissing, CiliumPolicyRefused,
              GatewayAPIMissing, GatewayRefused, PrerequisitesMissing]
  - reasons: [Other]

  ReducedRedundancy:
  # Servers are away, each cause before its effects.
  - reasons: [NodeNotResponding]
    explains: [Terminating, ContainerCreating, PodInitializing, NotFollowing, VotersMissing, PeerChecksBlocked, ServerNotServing,
               RestartBlocked]
    keeps_server_away: true
    ways: [BringBack]
  - reasons: [SealUnavailable]
    explains: [ServerSealed, SealNotAnswering, crashes, RestartBlocked]
    keeps_server_away: true
  - reasons: [SealNotAnswering, VolumeFull]
    explains: [ServerSealed, RestartBlocked]
    keeps_server_away: true
  - reasons: [unplaced, PodMissing, Terminating, ServerSealed, ServerNotServing, ended]
    explains: [NotFollowing, VotersMissing, RestartBlocked]
    keeps_server_away: true
  - reasons: [image, crashes]
    explains: [NotFollowing, VotersMissing, RestartBlocked, ServerRanOutOfMemory]
  - reasons: [ServerNotInCluster, VoterWithoutData, JoinWaitsForLeader, JoinPending, JoinInterrupted, NotFollowing, VotersMissing,
              UnexpectedVoter, StaleCache]
    explains: [RestartBlocked]
    keeps_server_away: true
  - reasons: [RestartBlocked, PeerChecksBlocked, StandbyLagging, StandbyMissing, ReadReplicaNotReady]
  # There is no recent copy of the data, or no way to use one.
  - reasons: [BackupFailed]
    explains: [BackupStoreUnusable]
    ways: [Backup]
  - reasons: [BackupBlocked, BackupStoreUnusable, BackupStoreShared, NetworkEgressRulesRequired, VolumeNearlyFull]

  Notice:
  - reasons: [LoginTrustsStranger, RevocationFailed, NobodyCanSignIn, ClientsNotAdmitted, TLSNamesMissing, TLSCertificateExpiring,
              TLSAuthorityExpiring, ServerRanOutOfMemory, APIServerAddressUnknown, APIServerEndpointsUnknown, CopyIsolated,
              AutopilotConfigJWTPrerequisitesMissing, AutopilotNotSent, ClientConfigNotCopied, ServiceMonitorMissing,
              ServiceMonitorRefused]
  - reasons: [SelfInitChanged]
    ways: [EditSpec]
  - reasons: [SecretChanged, StorageRestartRequired]
    ways: [Restart]
  - reasons: [Revoking]
    ways: [Wait]
  # These do not make the cluster Degraded.
  - reasons: [Paused]
    ways: [Resume]
  - reasons: [SettingsFail]
    ways: [EditSpec]
  - reasons: [AwaitingPromotion, AwaitingRelease]
    ways: [Promote, Rollback]
  - reasons: [AwaitingApproval]
    ways: [Recover]
  - reasons: [RollbackRequested, MoveTakenBack]
    ways: [Retry]
  - reasons: [RestoreTestFailed, RootTokenUnusable, NoLoginAfterRecovery]
  - reasons: [RecoveryKitMissing, RecoveryKitOutdated, RecoveryKitUsed]
    ways: [TakeKit]
  - reasons: [MajorityOnOneNode, MajorityInOneZone, BackupRetentionFailed]
  - reasons: [RestoreTestBlocked, SwitchOverRefused]
  - reasons: [TooManyLeases, LeasesGrowing]
    ways: [ListLeases]
  - reasons: [IssuerExpired, CRLExpired, IssuerExpiring, CRLExpiring, SlowStart, AppArmorUnsupported, NoAddress, AuditLogHasSecrets,
              TransitWithoutTLS]
  - reasons: [LoginNotCreated, OperatorAudienceShared, RecoveryLoginSaltPublic]
    ways: [CreateLogin]
  - reasons: [NewerTemplateWaits]
    ways: [Restart]
    quiet: true
  - reasons: [SpaceReclaimable]
    ways: [Replace]
    quiet: true
  - reasons: [LoginKeysUnknown]
    ways: [CreateLogin]
    quiet: true
  - reasons: [NoBackups, RecoveryLoginEnabled, RootTokenStored, InspectionFailed, InspectionNotPermitted]
    quiet: true
