// Everything that rendering needs to know. Facts from outside the object (addresses, keys, what is
// live) are read by the caller, so that rendering stays a pure function: equal inputs give equal
// objects.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/server_names.hpp"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace baokeeper::resources {

using kube::Object;

/// OpenShift gives pods their user ids itself and refuses fixed ones.
enum class Platform { Kubernetes, OpenShift };

/// Where one API server listens.
struct ApiEndpoint {
  std::string address;
  int port = 0;

  auto operator<=>(const ApiEndpoint&) const = default;
};

/// How pods reach the Kubernetes API, for the network policies. REQUIRES: one of them is known; a
/// policy without either lets no pod find its peers (there is no permissive fallback).
struct ApiServer {
  std::string cidr;                    // of its Service, port 443; spec.network.apiServerCIDR wins
  std::vector<ApiEndpoint> endpoints;  // behind it; besides spec.network.apiServerEndpointIPs
};

/// What self-initialisation needs so that the operator can log in afterwards. Only read when
/// `self_init_wanted` and spec.selfInit.oidc.enabled.
struct OidcFacts {
  std::string issuer;                  // discovered; spec.selfInit.oidc.issuer wins
  std::vector<std::string> jwks_pems;  // public keys of the issuer, PEM
  std::string default_audience = "openbao-internal";
};

struct Accepted;  // resources/accepted.hpp

struct Inputs {
  /// REQUIRES: api::validate() found nothing, and the cluster outlives this struct.
  const api::Cluster& cluster;
  api::Release release;
  std::string operator_image;
  Platform platform = Platform::Kubernetes;
  ApiServer api_server;
  OidcFacts oidc;
  std::string operator_namespace;
  std::string operator_service_account;
  /// spec.replicas of the StatefulSet: 1 until the cluster is initialised.
  std::int64_t replicas = 1;
  /// Pods with an ordinal below it keep their template (0: all follow).
  std::int64_t partition = 0;
  /// Instead of that: every pod keeps its template until it is deleted.
  bool on_delete = false;
  /// The self-initialisation file exists only until the cluster does: left there, a wiped server 0
  /// would start a second cluster.
  bool self_init_wanted = false;
  /// What the servers call the key of the static seal; "" is the name that all had once.
  std::string seal_key_id{};
  /// Keys that the Secret with the credentials of another seal has.
  std::vector<std::string> seal_credentials{};
  /// Names of the servers that may start on an empty volume, with a blank between two.
  std::string members{};
  /// False while running pods lack the server component label (a cluster being taken over):
  /// Services then select by the base labels alone.
  bool pods_carry_component = true;
  /// False while a running voter lacks api::kForwardsReadsLabel, so that no Service selects by it.
  bool pods_forward_reads = true;
  /// Every pod takes the label openbao-active from a former leader, without the operator.
  bool pods_label_themselves = true;
  /// Of the StatefulSet that is rendered; "" is the one without, with which a cluster starts.
  std::string revision;
  /// A label of the pods that clients reach, where not all servers of the cluster are those: key
  /// and value. An empty key is none.
  std::pair<std::string, std::string> traffic{};
  /// The StatefulSet as it is, or nullptr. Its immutable fields (claim templates, pod management
  /// policy) are kept.
  const Object* live_stateful_set = nullptr;
  /// What the pods keep instead of today's rendering, or nullptr.
  const Accepted* accepted = nullptr;
  /// False while a running pod lacks the listener for a public certificate: clients then stay at
  /// the other.
  bool pods_serve_acme = true;
  /// Whom servers join that come in without a vote, besides their own cluster: join_blocks().
  std::string join{};
  /// The pods and the StatefulSet are those of the read replicas.
  bool read_replicas = false;
  std::string cluster_domain{api::kUsualDomain};
  /// The certificates that clients are to trust, as PEM and without any key; "" without TLS.
  std::string authority{};
  /// Of the certificates that spec.trust names; "" without any.
  std::string trust_hash{};
  /// Where the logins of the operator and its Jobs are created; "" is the usual mount.
  std::string login_mount{};
  /// A server is Ready for its readers although the quorum cannot count on it.
  bool holds_drains = false;
  /// A drain would take a volume away. Even one or two servers have a budget then.
  bool holds_last_volume = false;
  /// The API server refuses servers with a required anti-affinity, as that of GKE Autopilot does.
  bool refuses_anti_affinity = false;
  /// The pods that the servers may change, sorted: those of the cluster that exist or are to come.
  std::vector<std::string> server_pods{};
};

}  // namespace baokeeper::resources
