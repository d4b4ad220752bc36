// Names of the objects that belong to a cluster, and the annotations and finalizers on them. They
// are part of the API: a running cluster changes hands by them, so none of them may ever change.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

inline constexpr std::string_view kClusterFinalizer = "openbao.org/openbaocluster-finalizer";
inline constexpr std::string_view kConfigHashAnnotation = "openbao.org/config-hash";
inline constexpr std::string_view kRestartAtAnnotation = "openbao.org/restart-at";
/// On pods whose program writes the label openbao-active, instead of OpenBao.
inline constexpr std::string_view kLabelsItselfAnnotation = "openbao.org/labels-itself";
/// On pods: for how many seconds their server reads one request, its body included. A pod without
/// it has a server of before, which stops after kOldestRequestRead.
inline constexpr std::string_view kRequestReadAnnotation = "openbao.org/request-read-seconds";
/// On pods: api::plugin_mode(). Pods of earlier releases have none, whatever their plugins.
inline constexpr std::string_view kPluginsAnnotation = "openbao.org/plugins";
/// A restore sends its whole snapshot in one request.
inline constexpr std::chrono::seconds kRequestRead{3600};
inline constexpr std::chrono::seconds kOldestRequestRead{30};
inline constexpr std::string_view kMaintenanceAnnotation = "openbao.org/maintenance";
inline constexpr std::string_view kSealKeyAcceptedAnnotation = "openbao.org/seal-key-accepted";
/// On the StatefulSet: when its controller was last reminded of a pod that it has not made.
inline constexpr std::string_view kPodAwaitedAnnotation = "openbao.org/pod-awaited";
/// A person's word that they sent the Raft autopilot settings with this hash themselves.
inline constexpr std::string_view kAutopilotSentAnnotation = "openbao.org/autopilot-sent";
/// 16 hex digits of the SHA-256 of an object as we rendered it (its data left out for Secrets):
/// equal means nothing to apply.
inline constexpr std::string_view kRenderedHashAnnotation = "openbao.org/rendered-hash";

/// 16 hex digits of the SHA-256 of the pod template in a StatefulSet: it differs when pods have to
/// be restarted.
inline constexpr std::string_view kTemplateHashAnnotation = "openbao.org/template-hash";

/// On a StatefulSet and on its <c>-accepted: 16 hex digits of a hash of what spec asks of the pods,
/// their version and image left out. It differs when a person changed that, and never because
/// another operator renders it in another way.
inline constexpr std::string_view kSettingsHashAnnotation = "openbao.org/settings-hash";

/// On what an operation makes for itself: the UID of the cluster's object, what it does, and for
/// which operation and attempt. Without all of them such an object is not believed.
inline constexpr std::string_view kOwnerUidAnnotation = "openbao.org/owner-uid";
inline constexpr std::string_view kUpgradeActionAnnotation = "openbao.org/upgrade-action";
inline constexpr std::string_view kUpgradeRunIdAnnotation = "openbao.org/upgrade-run-id";

/// On what a blue-green upgrade makes: which upgrade, from which revision to which, and of the
/// validation hook a hash of what it runs.
inline constexpr std::string_view kUpgradeOperationAnnotation = "openbao.org/upgrade-operation-id";
inline constexpr std::string_view kBlueRevisionAnnotation = "openbao.org/upgrade-blue-revision";
inline constexpr std::string_view kGreenRevisionAnnotation = "openbao.org/upgrade-green-revision";
inline constexpr std::string_view kHookHashAnnotation = "openbao.org/validation-hook-hash";

/// Auth mounts of a cluster that initialised itself with spec.selfInit.oidc. The first is for the
/// operator and its Jobs, and believes the API server's signing keys that it was given. The second
/// is for the operator alone, reads the keys itself, and exists from OpenBao 2.6 on.
inline constexpr std::string_view kLoginMount = "jwt-operator";
inline constexpr std::string_view kDiscoveryMount = "jwt-operator-discovery";

/// A new value asks the operator to create those logins, with the token in Secret <c>-login-token
/// or else the root token. kNoLogin keeps it from creating or using them beside a root token.
inline constexpr std::string_view kCreateLoginAnnotation = "openbao.org/create-login";
inline constexpr std::string_view kNoLogin = "false";

/// Key of the configuration in every ConfigMap that has one.
inline constexpr std::string_view kConfigKey = "config.hcl";
/// Key of the names in ConfigMap <c>-members, as base/members.hpp reads them.
inline constexpr std::string_view kMembersKey = "members";
/// Beside them: whom those join that come in without a vote, where that is another cluster.
inline constexpr std::string_view kJoinKey = "join";

/// On a waiting pod: that it was named in <c>-members. The kubelet looks at the ConfigMap anew when
/// its pod changes, and else after a minute.
inline constexpr std::string_view kAdmittedAnnotation = "openbao.org/admitted";
/// On a data volume: the DNS domain of the names by which Raft knows the servers, <c>.<ns>.svc. It
/// is in the data, and so it stays when somebody restores the volume into another namespace.
inline constexpr std::string_view kRaftDomainAnnotation = "openbao.org/raft-domain";
/// On the Secret of the root token: the UID of the volume of server 0 that it opens.
inline constexpr std::string_view kVolumeUidAnnotation = "openbao.org/volume-uid";
/// A person's word that what was on the volumes is lost; its value is the one that status asks for.
inline constexpr std::string_view kAcknowledgeLossAnnotation = "openbao.org/acknowledge-data-loss";

/// Name of the container that runs the server, and of the one that prepares its files.
inline constexpr std::string_view kServerContainer = "openbao";
inline constexpr std::string_view kInitContainer = "bao-config-init";

/// Where the init container puts this program, which then starts the server.
inline constexpr std::string_view kPodProgram = "/utils/baokeeper";

inline constexpr int kApiPort = 8200;
inline constexpr int kClusterPort = 8201;

/// <c>-<revision>, or <c> where the revision is "". A cluster starts without one; a blue-green
/// upgrade leaves it with the StatefulSet of the revision that it brought. The functions below that
/// are given no revision mean the StatefulSet that serves, as status tells.
std::string stateful_set_name(const Cluster& cluster, std::string_view revision);
std::string stateful_set_name(const Cluster& cluster);
std::string pod_name(const Cluster& cluster, std::string_view revision, std::int64_t ordinal);
std::string pod_name(const Cluster& cluster, std::int64_t ordinal);
/// Which revision's StatefulSet makes a pod of this name, whether or not status knows it; nothing
/// where it is no pod of a server of this cluster.
std::optional<std::string> revision_of_pod(const Cluster& cluster, std::string_view pod);
/// data-<statefulset>-<ordinal>
std::string volume_claim_name(const Cluster& cluster, std::int64_t ordinal);
/// The pod's DNS name below the headless Service, which all revisions share: <pod>.<c>.<ns>.svc
std::string pod_host(const Cluster& cluster, std::string_view revision, std::int64_t ordinal);
std::string pod_host(const Cluster& cluster, std::int64_t ordinal);
/// What follows the pod's name in it: <c>.<ns>.svc
std::string raft_domain(const Cluster& cluster);
/// The server name in every server's certificate, for those who dial pod addresses:
/// openbao-cluster-<c>.local
std::string tls_server_name(const Cluster& cluster);

/// <c>-config-<16 digits of the configuration's hash>: what a pod reads never changes under it.
std::string config_map_name(const Cluster& cluster, std::string_view config_hash);
/// Whether a configuration of servers has this name: such a one, or one that another operator gave.
bool is_config_map_name(const Cluster& cluster, std::string_view name);
/// <c>-accepted, or <c>-accepted-<revision>: the pod template and the configuration that a
/// StatefulSet was given last, and the spec that they were made from.
std::string accepted_map_name(const Cluster& cluster, std::string_view revision);
/// The same of the name of such a ConfigMap as revision_of_pod() of a pod's.
std::optional<std::string> revision_of_accepted_map(const Cluster& cluster, std::string_view name);
std::string self_init_map_name(const Cluster& cluster);  // <c>-config-init
std::string members_map_name(const Cluster& cluster);    // <c>-members: who may start without data
std::string headless_service_name(const Cluster& cluster);  // <c>
std::string public_service_name(const Cluster& cluster);    // <c>-public
/// <c>-acme: port 443 with the certificate of an ACME directory.
std::string acme_service_name(const Cluster& cluster);
/// <c>-acme-cache: the volume that all servers keep that certificate on.
std::string acme_claim_name(const Cluster& cluster);
std::string audit_claim_name(const Cluster& cluster);      // <c>-audit
std::string metrics_service_name(const Cluster& cluster);  // <c>-metrics
std::string ingress_name(const Cluster& cluster);
std::string active_service_name(const Cluster& cluster);  // <c>-active: the leader alone
std::string service_account_name(
    const Cluster& cluster);                    // spec.serviceAccount.name or <c>-serviceaccount
std::string role_name(const Cluster& cluster);  // <service account>-role
std::string role_binding_name(const Cluster& cluster);            // <service account>-rolebinding
std::string network_policy_name(const Cluster& cluster);          // <c>-network-policy
std::string jobs_network_policy_name(const Cluster& cluster);     // <c>-jobs-network-policy
std::string restore_network_policy_name(const Cluster& cluster);  // <c>-restore-network-policy
std::string pod_disruption_budget_name(const Cluster& cluster);   // <c>-pdb
std::string upgrade_service_account_name(
    const Cluster& cluster);  // <c>-upgrade-serviceaccount: of executor Jobs
std::string backup_service_account_name(
    const Cluster& cluster);  // <c>-backup-serviceaccount: of backup Jobs
std::string restore_service_account_name(
    const Cluster& cluster);  // <c>-restore-serviceaccount: of restore Jobs
std::string restore_role_name(const Cluster& cluster);  // <c>-restore-serviceaccount-role
std::string restore_role_binding_name(
    const Cluster& cluster);                      // <c>-restore-serviceaccount-rolebinding
std::string tls_ca_name(const Cluster& cluster);  // <c>-tls-ca
std::string tls_server_secret_name(const Cluster& cluster);     // <c>-tls-server
std::string unseal_key_name(const Cluster& cluster);            // <c>-unseal-key
std::string seal_credentials_name(const Cluster& cluster);      // <c>-seal-credentials
std::string unseal_key_next_name(const Cluster& cluster);       // <c>-unseal-key-next
std::string unseal_key_previous_name(const Cluster& cluster);   // <c>-unseal-key-previous
std::string unseal_key_copy_name(const Cluster& cluster);       // <c>-unseal-key-copy
std::string unseal_key_next_copy_name(const Cluster& cluster);  // <c>-unseal-key-copy-next
std::string root_token_name(const Cluster& cluster);            // <c>-root-token
std::string login_token_name(const Cluster& cluster);           // <c>-login-token
std::string connection_map_name(const Cluster& cluster);        // <c>-connection: CA and address

}  // namespace baokeeper::api
