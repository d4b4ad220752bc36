# What the alerts make of metrics over time. `series` are values in promtool's words: 1x5 is six samples of 1, _ is none; one
# every minute unless `every` says otherwise. They belong to cluster team/vault where they name none. Times such as 7m count from the beginning.
- story: Two of three servers lose their nodes after five minutes.
  series: {baokeeper_cluster_has_leader: 1x5 0x20}
  silent: 7m
  fires: 9m
  alert: OpenBaoHasNoLeader
  says: OpenBao team/vault answers nobody, because no server leads.

- story: One server does not come back.
  series: {baokeeper_cluster_servers_wanted: 3x40, baokeeper_cluster_servers_ready: 3x5 2x34}
  silent: 20m
  fires: 21m
  alert: OpenBaoServersMissing
  says: OpenBao team/vault has only 2 ready servers.

- story: Somebody seals two servers.
  series: {baokeeper_cluster_servers_sealed: 0x5 2x34}
  silent: 10m
  fires: 11m
  alert: OpenBaoServersSealed
  says: 2 servers of OpenBao team/vault are sealed.

- story: Somebody revokes the token of the Transit seal.
  series: {'baokeeper_cluster_problem{namespace="team", cluster="vault", reason="SealNotAnswering"}': _x6 1x34}
  silent: 7m
  fires: 8m
  alert: OpenBaoSealNotAnswering
  says: The seal of OpenBao team/vault does not answer.

- story: A client creates tokens until the leader is killed for memory.
  series: {'baokeeper_cluster_problem{namespace="team", cluster="vault", reason="ServerRanOutOfMemory"}': _x6 1x34}
  silent: 7m
  fires: 8m
  alert: OpenBaoRanOutOfMemory
  says: A server of OpenBao team/vault was killed for memory.

- story: A client logs in without end.
  series: {'baokeeper_cluster_warning{namespace="team", cluster="vault", reason="LeasesGrowing", subject="auth/approle/"}': _x6 1x90}
  silent: 5m
  fires: 6m
  alert: OpenBaoLeasesGrowing
  says: Leases of OpenBao team/vault keep growing.

- story: Nobody stops that client.
  series: {'baokeeper_cluster_warning{namespace="team", cluster="vault", reason="TooManyLeases", subject="auth/approle/"}': _x6 1x90}
  silent: 5m
  fires: 6m
  alert: OpenBaoTooManyLeases
  says: OpenBao team/vault has too many leases.

- story: Nobody rotates an intermediate CA.
  series: {'baokeeper_cluster_warning{namespace="team", cluster="vault", reason="IssuerExpiring", subject="pki/"}': _x6 1x90}
  silent: 10m
  fires: 11m
  alert: OpenBaoIssuerExpires
  labels: {subject: pki/}
  says: A CA of PKI mount pki/ in OpenBao team/vault expires soon, or has expired.

- story: A mount without auto_rebuild revokes nothing for days.
  series: {'baokeeper_cluster_warning{namespace="team", cluster="vault", reason="CRLExpiring", subject="pki/"}': _x6 1x90}
  silent: 10m
  fires: 11m
  alert: OpenBaoCRLExpires
  labels: {subject: pki/}
  says: The CRL of PKI mount pki/ in OpenBao team/vault expires soon, or has expired.

- story: A server with much data takes three minutes to start.
  series: {'baokeeper_cluster_warning{namespace="team", cluster="vault", reason="SlowStart", subject="vault-1"}': _x6 1x90}
  silent: 10m
  fires: 11m
  alert: OpenBaoStartIsSlow
  labels: {subject: vault-1}
  says: Server vault-1 of OpenBao team/vault starts slowly.

- story: Backups go to another bucket, and nobody takes a new recovery kit.
  series: {'baokeeper_cluster_recovery_kit_problem{namespace="team", cluster="vault", reason="RecoveryKitOutdated"}': _x6 1x90}
  silent: 65m
  fires: 66m
  alert: OpenBaoRecoveryKitNotReady
  says: No recovery kit is known to bring OpenBao team/vault back from its backups.

- story: Drains leave two servers on one node.
  series: {'baokeeper_cluster_warning{namespace="team", cluster="vault", reason="MajorityOnOneNode", subject="node-1"}': _x6 1x90}
  silent: 65m
  fires: 66m
  alert: OpenBaoMajorityInOnePlace
  says: OpenBao team/vault would stop with the loss of one node or zone.

- story: Somebody deletes most of the data.
  series: {'baokeeper_cluster_warning{namespace="team", cluster="vault", reason="SpaceReclaimable", subject="vault-0"}': _x6 1x90}
  silent: 65m
  fires: 66m
  alert: OpenBaoSpaceReclaimable
  says: The database files of OpenBao team/vault hold much unused space.

- story: The operator's login may not read the metrics.
  series: {'baokeeper_cluster_warning{namespace="team", cluster="vault", reason="InspectionNotPermitted", subject="Leases"}': _x6 1x90}
  silent: 65m
  fires: 66m
  alert: OpenBaoNotInspected
  says: The operator cannot make every check inside OpenBao team/vault.

- story: The link to the primary is cut after five minutes.
  series: {baokeeper_cluster_standby_lag_seconds: 0.1x5 60+60x20}
  silent: 10m
  fires: 11m
  alert: OpenBaoStandbyBehind
  says: The standby team/vault is 6m 0s behind its primary.

- story: Somebody misspells a field of a role, and does not look at the status.
  series: {'baokeeper_cluster_manifests_not_ready{namespace="team", cluster="vault", kind="OpenBaoConfiguration"}': 0x5 1x50}
  silent: 35m
  fires: 36m
  alert: OpenBaoManifestNotReady
  labels: {kind: OpenBaoConfiguration}
  says: An OpenBaoConfiguration of OpenBao team/vault is not Ready.

- story: A role is removed while its database is down, so its leases stay.
  series: {baokeeper_cluster_revocations_pending: 0x5 1x30}
  silent: 15m
  fires: 16m
  alert: OpenBaoRevocationPending
  says: Tokens of OpenBao team/vault still have a right that was withdrawn.

- story: An audit log fills a volume.
  series: {baokeeper_cluster_volumes_nearly_full: 0x5 1x34}
  silent: 15m
  fires: 16m
  alert: OpenBaoVolumeNearlyFull
  says: A volume of OpenBao team/vault has less than 10 % free.

- story: Nobody renews a certificate that ends after four days; the CA lives for long.
  every: 5m
  series:
    baokeeper_cluster_certificate_expiry_timestamp_seconds: 345600x400
    baokeeper_cluster_ca_expiry_timestamp_seconds: 99999999x400
  silent: 25h
  fires: 25h10m
  alert: OpenBaoCertificateEnds
  says: A certificate of OpenBao team/vault ends in 2d 22h 50m 0s.

- story: The certificate is new, and its CA ends after four days.
  every: 5m
  series:
    baokeeper_cluster_certificate_expiry_timestamp_seconds: 99999999x400
    baokeeper_cluster_ca_expiry_timestamp_seconds: 345600x400
  silent: 25h
  fires: 25h10m
  alert: OpenBaoCertificateEnds
  says: A certificate of OpenBao team/vault ends in 2d 22h 50m 0s.

- story: An upgrade stops, and a person decides.
  series:
    baokeeper_cluster_needs_person: 0x5 1x34
    'baokeeper_cluster_problem{namespace="team", cluster="vault", reason="ImagePullFailed"}': _x6 1x34
  silent: 15m
  fires: 16m
  alert: OpenBaoNeedsPerson
  labels: {reason: ImagePullFailed}
  says: 'OpenBao team/vault waits for a person: ImagePullFailed.'

- story: A volume is nearly full, which no person has to decide about.
  series:
    baokeeper_cluster_needs_person: 0x40
    'baokeeper_cluster_problem{namespace="team", cluster="vault", reason="VolumeNearlyFull"}': 1x40
  silent: 40m

- story: Somebody forgets a pause.
  every: 5m
  series: {baokeeper_cluster_paused: 0 1x400}
  silent: 24h
  fires: 24h10m
  alert: OpenBaoPausedForLong
  says: OpenBao team/vault has been paused for a day.

- story: A backup is due every hour, and none is ever good.
  series: {baokeeper_cluster_backup_due_timestamp_seconds: 3600x300}
  silent: 3h
  fires: 3h6m
  alert: OpenBaoBackupMissing
  says: A backup of OpenBao team/vault has been missing for 2h 6m 0s.

- story: Each nightly backup takes an hour and is good.
  every: 5m
  series: {baokeeper_cluster_backup_due_timestamp_seconds: 3600x23 90000x287 176400x287}
  silent: 48h

- story: A restore test fails.
  series: {baokeeper_cluster_restore_test_failed: 0x5 1x34}
  silent: 10m
  fires: 11m
  alert: OpenBaoRestoreTestFailed
  says: A backup of OpenBao team/vault could not be restored in a test.

- story: Git creates a lost cluster again, and it finds the backups of the real data.
  series: {'baokeeper_cluster_problem{namespace="team", cluster="vault", reason="OtherDataInStore"}': _x6 1x30}
  silent: 10m
  fires: 11m
  alert: OpenBaoBackupStoreTrouble
  labels: {reason: OtherDataInStore}
  says: 'The backup store of OpenBao team/vault needs a person: OtherDataInStore.'

- story: The operator's pod goes and does not come back.
  series: {'leader_election_master_status{name="openbao-controller-leader.openbao.org"}': 1x5 stale}
  silent: 10m
  fires: 11m
  alert: BaokeeperIsAway
  says: No Baokeeper operator is at work, or Prometheus cannot read its metrics.

- story: An operator runs beside the one that leads, and takes over.
  series:
    'leader_election_master_status{name="openbao-controller-leader.openbao.org", instance="a"}': 1x5 0x34
    'leader_election_master_status{name="openbao-controller-leader.openbao.org", instance="b"}': 0x5 1x34
  silent: 40m

- story: Every look at a cluster ends with an error from the tenth minute on.
  series: {baokeeper_cluster_last_pass_timestamp_seconds: 0x4 300x4 600x60}
  silent: 34m
  fires: 36m
  alert: BaokeeperCannotLookAfterCluster
  says: Baokeeper has not been able to look after OpenBao team/vault for 26m 0s.

- story: Slow servers restart one after the other for an upgrade. Each is away for 100 seconds, and two elections take half a minute each.
  every: 10s
  series:
    baokeeper_cluster_servers_wanted: 5x120
    baokeeper_cluster_servers_ready: 5x5 4x50 5x63
    baokeeper_cluster_has_leader: 1x20 0x2 1x25 0x2 1x66
    baokeeper_cluster_servers_sealed: 0x5 1x2 0x7 1x2 0x7 1x2 0x7 1x2 0x7 1x2 0x66
    baokeeper_cluster_needs_person: 0x120
  silent: 20m
