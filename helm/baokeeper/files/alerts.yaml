# The alerts for a person on call, as rule groups of Prometheus. Each `for` is longer than a restart or an
# upgrade takes a server away. test/alerts tries them; docs/metrics.md says what the metrics mean.
# `runbook` names a page of this release; with the chart's prometheusRule.runbookUrl each alert links to it.
# The metrics carry the cluster's own label `namespace`: scrape them with honor_labels.
groups:
- name: baokeeper.clusters
  rules:
  - alert: OpenBaoHasNoLeader
    expr: baokeeper_cluster_has_leader == 0
    for: 3m
    labels: {severity: critical}
    annotations:
      summary: OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} answers nobody, because no server leads.
      description: >-
        Clients can neither read nor write. A majority of the servers has to run and to reach each other. See
        which are away, and why: kubectl -n {{ $labels.namespace }} describe openbaocluster {{ $labels.cluster }}
      runbook: docs/runbooks/no-leader.md
  - alert: OpenBaoServersMissing
    expr: baokeeper_cluster_servers_ready < baokeeper_cluster_servers_wanted
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} has only {{ $value }} ready servers.
      description: >-
        It has had fewer than it should for 15 minutes, and the loss of another server may stop it. See why:
        kubectl -n {{ $labels.namespace }} describe openbaocluster {{ $labels.cluster }}
      runbook: docs/runbooks/servers-missing.md
  - alert: OpenBaoServersSealed
    expr: baokeeper_cluster_servers_sealed > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: '{{ $value }} servers of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} are sealed.'
      description: >-
        A sealed server serves nobody, and the others may not open again once they restart. Restart none of them
        before you know why: the key in its Secret, the KMS, or somebody who sealed it.
      runbook: docs/runbooks/servers-sealed.md
  - alert: OpenBaoSealNotAnswering
    expr: max by (namespace, cluster) (baokeeper_cluster_problem{reason=~"SealNotAnswering|SealUnavailable"})
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: The seal of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} does not answer.
      description: >-
        Backups fail, and a server that restarts stays down. Restart none and drain no node before the KMS is back
        or the servers have working credentials.
      runbook: docs/operations/health.md#a-seal-that-no-longer-answers
  - alert: OpenBaoRanOutOfMemory
    expr: max by (namespace, cluster) (baokeeper_cluster_problem{reason=~"ServerRanOutOfMemory|OOMKilled"})
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: A server of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} was killed for memory.
      description: >-
        The next leader may be killed, too. The condition Degraded has the limit and the number of leases:
        kubectl -n {{ $labels.namespace }} describe openbaocluster {{ $labels.cluster }}
      runbook: docs/operations/health.md#a-server-that-was-killed-for-memory
  - alert: OpenBaoLeasesGrowing
    expr: max by (namespace, cluster) (baokeeper_cluster_warning{reason="LeasesGrowing"})
    labels: {severity: warning}
    annotations:
      summary: Leases of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} keep growing.
      description: >-
        At this rate they fill the leader's memory within a week, and a flood does within minutes. See who holds them:
        kubectl baokeeper leases {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/warnings.md#leases
  - alert: OpenBaoTooManyLeases
    expr: max by (namespace, cluster) (baokeeper_cluster_warning{reason="TooManyLeases"})
    labels: {severity: critical}
    annotations:
      summary: OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} has too many leases.
      description: >-
        A leader that is killed for memory leaves the same leases to the next one. See who holds them: kubectl baokeeper
        leases {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/warnings.md#leases
  - alert: OpenBaoIssuerExpires
    expr: max by (namespace, cluster, subject) (baokeeper_cluster_warning{reason=~"IssuerExpiring|IssuerExpired"})
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A CA of PKI mount {{ $labels.subject }} in OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} expires soon, or has expired.
      description: >-
        No certificate outlives its CA. Give the mount a new issuer. See which one ends, and when: kubectl baokeeper
        status {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/warnings.md#pki-mounts
  - alert: OpenBaoCRLExpires
    expr: max by (namespace, cluster, subject) (baokeeper_cluster_warning{reason=~"CRLExpiring|CRLExpired"})
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The CRL of PKI mount {{ $labels.subject }} in OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} expires soon, or has expired.
      description: >-
        Clients that check it then refuse every certificate of its CA. The command that rebuilds it: kubectl baokeeper
        status {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/warnings.md#pki-mounts
  - alert: OpenBaoStartIsSlow
    expr: max by (namespace, cluster, subject) (baokeeper_cluster_warning{reason="SlowStart"})
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Server {{ $labels.subject }} of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} starts slowly.
      description: >-
        A server that needs longer than its probe allows is killed at every start. Raise
        spec.probes.startup.failureThreshold.
      runbook: docs/operations/warnings.md#slow-starts
  - alert: OpenBaoMajorityInOnePlace
    expr: max by (namespace, cluster) (baokeeper_cluster_warning{reason=~"MajorityOnOneNode|MajorityInOneZone"})
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} would stop with the loss of one node or zone.
      description: >-
        Kubernetes never spreads the servers again by itself. The command that moves one: kubectl baokeeper status
        {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/warnings.md#nodes-and-zones
  - alert: OpenBaoSpaceReclaimable
    expr: max by (namespace, cluster) (baokeeper_cluster_warning{reason="SpaceReclaimable"})
    for: 1h
    labels: {severity: info}
    annotations:
      summary: The database files of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} hold much unused space.
      description: >-
        OpenBao never gives it back, and large files make starts slow. New volumes win it back: kubectl baokeeper
        replace {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/warnings.md#unused-space
  - alert: OpenBaoNotInspected
    expr: max by (namespace, cluster) (baokeeper_cluster_warning{reason=~"InspectionNotPermitted|InspectionFailed"})
    for: 1h
    labels: {severity: info}
    annotations:
      summary: The operator cannot make every check inside OpenBao {{ $labels.namespace }}/{{ $labels.cluster }}.
      description: >-
        Leases or certificates may cause an outage without a warning. See what it lacks: kubectl baokeeper status
        {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/warnings.md#rights
  - alert: OpenBaoVolumeNearlyFull
    expr: baokeeper_cluster_volumes_nearly_full > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: A volume of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} has less than 10 % free.
      description: >-
        A server whose volume is full answers every request with an error. Raise spec.storage.size; where audit
        logs are on the volume, move old ones away.
      runbook: docs/operations/scaling.md#volumes-that-get-full
  - alert: OpenBaoCertificateEnds
    expr: >-
      baokeeper_cluster_certificate_expiry_timestamp_seconds - time() < 3 * 86400
      or baokeeper_cluster_ca_expiry_timestamp_seconds - time() < 3 * 86400
    for: 1h
    labels: {severity: critical}
    annotations:
      summary: A certificate of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} ends in {{ $value | humanizeDuration }}.
      description: >-
        Afterwards clients refuse the servers. The operator renews what it made 30 days before the end, so either
        the certificate is your own, or something keeps the operator from it: the condition TLSReady says which.
      runbook: docs/runbooks/certificate-ends.md
  - alert: OpenBaoNeedsPerson
    expr: >-
      max by (namespace, cluster, reason) (baokeeper_cluster_problem)
      and on (namespace, cluster) baokeeper_cluster_needs_person == 1
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: 'OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} waits for a person: {{ $labels.reason }}.'
      description: >-
        An upgrade or a restore has stopped, or something else cannot go on by itself. The condition Degraded says
        what to do: kubectl -n {{ $labels.namespace }} describe openbaocluster {{ $labels.cluster }}
      runbook: docs/runbooks/needs-person.md
  - alert: OpenBaoStandbyBehind
    expr: baokeeper_cluster_standby_lag_seconds > 30
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: The standby {{ $labels.namespace }}/{{ $labels.cluster }} is {{ $value | humanizeDuration }} behind its primary.
      description: >-
        A promotion would lose the writes of that time. Check the link between the sites, then the primary:
        kubectl -n {{ $labels.namespace }} describe openbaocluster {{ $labels.cluster }}
      runbook: docs/operations/standby.md#watch-it
  - alert: OpenBaoManifestNotReady
    expr: baokeeper_cluster_manifests_not_ready > 0
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: An {{ $labels.kind }} of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} is not Ready.
      description: >-
        OpenBao does not have what the manifest declares. Condition Ready says what to do:
        kubectl get {{ $labels.kind }} --all-namespaces
      runbook: docs/reference/reasons.md#accesses-and-configurations
  - alert: OpenBaoRevocationPending
    expr: baokeeper_cluster_revocations_pending > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Tokens of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} still have a right that was withdrawn.
      description: >-
        The operator has not been able to revoke them for ten minutes. Condition Ready or an Event of the cluster says why:
        kubectl baokeeper status {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/configuration.md#rights-that-git-has-withdrawn
  - alert: OpenBaoPausedForLong
    expr: baokeeper_cluster_paused == 1
    for: 1d
    labels: {severity: warning}
    annotations:
      summary: OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} has been paused for a day.
      description: >-
        Nobody repairs it, renews its certificates or backs it up meanwhile. To go on: kubectl -n
        {{ $labels.namespace }} patch openbaocluster {{ $labels.cluster }} --type merge -p '{"spec":{"paused":false}}'
      runbook: docs/runbooks/paused.md

- name: baokeeper.backups
  rules:
  - alert: OpenBaoBackupMissing
    expr: time() - baokeeper_cluster_backup_due_timestamp_seconds > 2 * 3600
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A backup of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} has been missing for {{ $value | humanizeDuration }}.
      description: >-
        None has been good since it was due, or none ever was. status.backup says why: kubectl -n
        {{ $labels.namespace }} get openbaocluster {{ $labels.cluster }} -o jsonpath='{.status.backup}'
      runbook: docs/recovery/snapshot-failed.md
  - alert: OpenBaoRecoveryKitNotReady
    expr: max by (namespace, cluster) (baokeeper_cluster_recovery_kit_problem)
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: No recovery kit is known to bring OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} back from its backups.
      description: >-
        Condition RecoveryKitReady says why. In most cases, take a kit and keep it outside Kubernetes: kubectl baokeeper
        recovery-kit {{ $labels.cluster }} -n {{ $labels.namespace }}
      runbook: docs/operations/from-a-bucket.md#before-take-a-recovery-kit
  - alert: OpenBaoRestoreTestFailed
    expr: baokeeper_cluster_restore_test_failed == 1
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A backup of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} could not be restored in a test.
      description: >-
        It may be of no use when you need it. status.backup.restoreTest says why: kubectl -n
        {{ $labels.namespace }} get openbaocluster {{ $labels.cluster }} -o jsonpath='{.status.backup.restoreTest}'
      runbook: docs/operations/drills.md#when-one-fails
  - alert: OpenBaoBackupStoreTrouble
    expr: max by (namespace, cluster, reason) (baokeeper_cluster_problem{reason=~"OtherDataInStore|BackupStoreShared|BackupStoreUnusable"})
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: 'The backup store of OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} needs a person: {{ $labels.reason }}.'
      description: >-
        It has snapshots of other data under the cluster's name, so the cluster may be empty, or it takes no backups. The
        condition Degraded says what to do: kubectl -n {{ $labels.namespace }} describe openbaocluster {{ $labels.cluster }}
      runbook: docs/recovery/other-data.md

- name: baokeeper.operator
  rules:
  - alert: BaokeeperIsAway
    expr: absent(leader_election_master_status{name="openbao-controller-leader.openbao.org"} == 1)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: No Baokeeper operator is at work, or Prometheus cannot read its metrics.
      description: >-
        OpenBao servers go on, but nobody repairs them, renews their certificates or backs them up, and the other
        alerts of Baokeeper are silent. Look at the operator's pod, its log, and the API server.
      runbook: docs/runbooks/operator-away.md
  - alert: BaokeeperCannotLookAfterCluster
    expr: time() - baokeeper_cluster_last_pass_timestamp_seconds > 1200
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: Baokeeper has not been able to look after OpenBao {{ $labels.namespace }}/{{ $labels.cluster }} for {{ $value | humanizeDuration }}.
      description: >-
        Every try ends with an error, or the operator has too much to do. Its log says which: search it for
        "reconciliation failed" and the cluster's name.
      runbook: docs/runbooks/cluster-not-looked-after.md
