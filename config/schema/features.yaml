# The features of Baokeeper, and how far each is proven. dev/schema writes docs/maturity.md from this file, and
# puts the level into the description of each field that names the feature with $feature. README.md explains the keys.

cluster:
  title: Creating, restarting, repairing and deleting a cluster
  page: quickstart.md
  level: stable
  needsWorkers: true
  tests:
  - e2e/lifecycle/create_test.py
  - e2e/lifecycle/config_change_test.py
  - e2e/lifecycle/deletion_test.py
  - e2e/lifecycle/pause_test.py
  - e2e/repair/lost_volume_test.py
  - e2e/repair/chaos_test.py
  - e2e/nodes/dead_node_test.py
  - e2e/nodes/kubernetes_away_test.py
  - e2e/nodes/node_gone_test.py
  found: Status can be out of date for a minute after a node has gone.
installation:
  title: Installing and upgrading the operator with Helm, Argo CD or Flux
  page: install.md
  level: stable
  tests:
  - e2e/installation/one_namespace_test.py
  - e2e/installation/operator_upgrade_test.py
  - e2e/installation/uninstall_test.py
  - e2e/delivery/argocd_test.py
  - e2e/delivery/flux_test.py
certificates:
  title: Certificates from the operator, or your own
  page: operations/certificates.md
  level: stable
  tests: [e2e/security/rotation_test.py, e2e/security/own_certificates_test.py]
  never: cert-manager itself; tests write its Secrets
seals:
  title: The static seal and the Transit seal
  page: operations/seals.md
  level: stable
  tests: [e2e/security/seals_test.py, e2e/lifecycle/samples_test.py, live/transit_test.py]
logins:
  title: Self-initialization, the operator's logins, and profile Hardened
  page: operations/login.md
  level: stable
  tests: [e2e/lifecycle/self_init_test.py, e2e/lifecycle/samples_test.py, e2e/security/login_keys_test.py]
  never: A cloud's OIDC issuer
pods:
  title: Server settings, placement, variables and files
  page: operations/pods.md
  level: stable
  tests: [e2e/installations/installations_test.py, e2e/platforms/quota_test.py, live/edits_test.py]
network:
  title: Services and network policies
  page: operations/network.md
  level: beta
  tests: [e2e/lifecycle/services_test.py, e2e/security/access_test.py, live/reads/reads_test.py]
  never: A load balancer; Cilium and Calico
audit:
  title: Audit logs
  page: operations/audit.md
  level: stable
  tests: [e2e/installations/installations_test.py, e2e/lifecycle/samples_test.py, live/audit_test.py]
rolling-upgrade:
  title: Rolling upgrades
  page: operations/rolling-upgrade.md
  level: stable
  needsWorkers: true
  tests: [e2e/upgrade/upgrade_test.py, e2e/upgrade/upgrade_disturbed_test.py, e2e/nodes/node_in_upgrades_test.py]
  found: >-
    An upgrade waits for a dead node. Where it replaces pods, a StatefulSet controller that was away restarts the next server
    when it is back, without a new check of the quorum. Settings that are corrected after a stop with ServerCannotLead
    also reach the upgraded servers without that check, each when the one before is Ready.
  never: An upgrade from OpenBao 2.4 or 2.5
backup:
  title: Backups to a store that speaks S3
  page: operations/backup.md
  level: stable
  needsWorkers: true
  tests: [e2e/backup/backup_test.py, e2e/backup/backup_trouble_test.py, e2e/nodes/node_in_jobs_test.py]
  never: Amazon S3 itself; tests use MinIO, SeaweedFS and versitygw
restore:
  title: Restores into the same cluster
  page: operations/restore.md
  level: stable
  needsWorkers: true
  tests: [e2e/restore/restore_test.py, e2e/repair/chaos_test.py, e2e/nodes/node_in_jobs_test.py]

scaling:
  title: Changing the number of servers, or the size of volumes
  page: operations/scaling.md
  level: beta
  needsWorkers: true
  tests: [e2e/lifecycle/growth_test.py]
  found: After a server is lost, a scale-down and a replacement of volumes wait for each other if you ask for both.
  never: The expansion of a real volume
volume-replacement:
  title: Replacing volumes
  page: operations/volumes.md
  level: beta
  needsWorkers: true
  tests: [e2e/lifecycle/volumes_test.py, e2e/nodes/node_in_upgrades_test.py, live/raft/replace_test.py]
  serious: true
  found: >-
    For some seconds there are four voters. If a node with two of them dies in that time, the quorum is lost.
blue-green:
  title: Blue-green upgrades
  page: operations/blue-green.md
  level: beta
  needsWorkers: true
  tests:
  - e2e/blue_green/blue_green_test.py
  - e2e/blue_green/blue_green_rollback_test.py
  - e2e/nodes/node_in_upgrades_test.py
  serious: true
  found: >-
    For some seconds there are four voters. If a node with two of them dies in that time, the quorum is lost.
    If the API server's signing key changes while a login of the operator hangs, the upgrade stops and needs a retry.
rehearsal:
  title: Rehearsing an upgrade on a copy
  page: operations/rehearsal.md
  level: beta
  needsWorkers: true
  tests: [e2e/upgrade/rehearsal_test.py]
  found: If the cluster is deleted with `--cascade=orphan` during a rehearsal and the operator then crashes, a copy of the seal key can stay.
  never: Large data; a cloud's seal
copies:
  title: Restore tests, restores into a new cluster, and restoring one secret
  page: operations/drills.md
  level: beta
  needsWorkers: true
  tests: [e2e/restore/drill_test.py, e2e/restore/isolation_test.py, e2e/restore/one_secret_test.py]
  found: A test whose new cluster loses its node and its local volume waits for its whole hour.
  never: A cloud's seal
from-a-bucket:
  title: A cluster from its bucket
  page: operations/from-a-bucket.md
  level: beta
  needsWorkers: true
  tests: [e2e/restore/from_bucket_test.py]
recovery:
  title: Recovering a lost quorum from a survivor
  page: recovery/from-a-survivor.md
  level: beta
  needsWorkers: true
  tests: [e2e/restore/quorum_lost_test.py]
seal-change:
  title: Changing the seal or its key
  page: operations/seals.md
  level: beta
  needsWorkers: true
  tests: [e2e/security/seals_test.py, live/transit_changes_test.py]
  found: A server that joins anew during a change of the seal, and restarts then, can stay sealed.
standby:
  title: A standby in another region
  page: operations/standby.md
  level: beta
  needsWorkers: true
  tests: [e2e/restore/standby_test.py, live/standby_test.py]
  serious: true
  found: If both diverged sites are rejoined within seconds, both stop until one is recovered. Their volumes are kept.
  never: Two real Kubernetes clusters
read-replicas:
  title: Read replicas
  page: operations/read-replicas.md
  level: beta
  tests: [e2e/lifecycle/read_replicas_test.py]
  found: A deletion of a read replica's files is not reported.
hung-servers:
  title: Replacing a leader that hangs (on by default)
  page: operations/health.md
  level: beta
  needsWorkers: true
  tests: [e2e/repair/hung_leader_test.py, live/health/no_harm_test.py]
  never: A stalled disk on several nodes
warnings:
  title: Warnings (on by default)
  page: operations/warnings.md
  level: beta
  tests: [e2e/repair/lease_flood_test.py, live/health/warnings_test.py]
metrics:
  title: The servers' metrics and telemetry
  page: metrics.md
  level: beta
  tests: [live/edits_test.py]
  never: The Prometheus Operator; Circonus and Stackdriver
applications:
  title: Letting applications in
  page: operations/applications.md
  level: beta
  tests: [e2e/security/applications_test.py, live/management/access_test.py]
  never: The agent injector and the CSI driver
aws-kms:
  title: The seal of AWS KMS
  page: operations/seal-providers.md
  level: beta
  tests: [live/awskms_test.py]
  never: AWS itself; a stand-in answers
pkcs11:
  title: The seal of an HSM, with PKCS#11
  page: operations/seals.md
  level: beta
  tests: [live/pkcs11_test.py]
  never: A hardware HSM; tests use SoftHSM
recovery-keys:
  title: Recovery keys for people
  page: operations/login.md
  level: beta
  tests: [live/recovery_keys_test.py]
acme:
  title: Certificates by ACME
  page: operations/certificates.md
  level: beta
  tests: [live/acme_test.py]
  never: Let's Encrypt itself; tests use Pebble
plugins:
  title: Plugins
  page: operations/plugins.md
  level: beta
  tests: [live/plugins_test.py]
  never: A download from a public registry
ingress:
  title: Ingress and Gateway
  page: operations/access.md
  level: beta
  tests: [e2e/installations/installations_test.py]
  never: Any controller; tests check the objects and call the Service
signatures:
  title: Image signatures
  page: operations/images.md
  level: beta
  tests: [e2e/platforms/registry_test.py]
  never: A public registry
tenants:
  title: Namespaces for teams
  page: operations/tenants.md
  level: beta
  tests: [e2e/installation/tenants_test.py]
openshift:
  title: OpenShift
  page: install.md
  level: beta
  tests: [e2e/platforms/openshift_test.py]
  never: OpenShift itself; a webhook applies its rules for pods
velero:
  title: Coming back from a backup of the namespace
  page: operations/return.md
  level: beta
  tests: [live/renamed_test.py]
  never: Velero itself
move-in:
  title: Moving in from OpenBao servers with Raft
  page: operations/move-in.md
  level: beta
  needsWorkers: true
  tests: [e2e/migration/move_in_test.py, e2e/migration/imported_test.py, live/switch/chart_test.py]
  serious: true
  found: >-
    After a move by hand, clients need a new address. If most voters are lost while old and new servers share the
    votes, the operator cannot recover the quorum.
  never: A cloud's seal
take-over:
  title: Taking over from the Go operator
  page: takeover.md
  level: beta
  tests: [e2e/migration/take_over_test.py, live/taken_over_test.py]
  found: Replacing the volume of a server that has not restarted since the take-over may not end.
  never: The Go operator's program; tests load objects that its release 0.1.0 made. Its later releases
leave:
  title: Leaving for OpenBao's Helm chart
  page: leave.md
  level: beta
  needsWorkers: true
  tests: [e2e/migration/leave_test.py]
  never: A cloud KMS, OpenBao's official image, and a chart other than 0.29.2

move-with-outage:
  title: '`kubectl baokeeper move` from Vault, or from file storage'
  page: switch.md
  level: experimental
  needsWorkers: true
  tests:
  - e2e/migration/switch_vault_test.py
  - e2e/migration/switch_chart_test.py
  - e2e/migration/switch_clients_test.py
  - e2e/migration/node_in_switch_test.py
  - live/switch/from_vault_test.py
  serious: true
  found: >-
    At an address, a busy single server does not move, and clients need a new address. If the mover pod and the command are
    both lost during the outage, it lasts until the command runs again.
  never: A cloud's seal; external plugins
configuration:
  title: Policies, mounts and roles from Git
  page: operations/configuration.md
  level: experimental
  tests: [e2e/security/configuration_test.py, live/management/fields/fields_test.py, live/management/random_changes_test.py,
          live/management/random_withdrawals_test.py]
  found: Certificates and batch tokens keep a withdrawn right until they expire.
other-seals:
  title: The seals of Google Cloud, Azure, OCI and KMIP, and other seal plugins
  page: operations/seal-providers.md
  level: experimental
  never: Unsealing. Servers only accept the configuration for Google Cloud and Azure
other-stores:
  title: Backups to Google Cloud Storage and Azure Blob Storage
  page: operations/object-stores.md
  level: experimental
  never: A backup of real servers. Only the client is tested, against emulators
apparmor:
  title: AppArmor profiles
  page: reference/api.md
  level: experimental
  never: A pod under AppArmor
service-mesh:
  title: Istio and Linkerd
  page: operations/service-mesh.md
  level: experimental
  never: A mesh; a simulated injector adds sidecars
