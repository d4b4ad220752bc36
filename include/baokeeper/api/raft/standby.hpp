// Two OpenBaoClusters, as a rule in two Kubernetes clusters, whose servers are one Raft cluster:
// what spec.standby says of the other one, and what status.standby keeps. Values only; status is
// owned by field manager baokeeper-operations, and reading trusts no schema.
//
// No field says which site is the primary. Raft does, and status follows it. So the two manifests
// never contradict each other, and the operators need no access to each other's API server.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/progress.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// With status.standby.nonce as their value: the standby takes the votes; this site sets its
/// volumes aside and joins the peer empty.
inline constexpr std::string_view kSwitchOverAnnotation = "openbao.org/switch-over";
inline constexpr std::string_view kRejoinAnnotation = "openbao.org/rejoin";

struct PeerSite {
  std::string name;
  std::string namespace_;
  std::vector<std::string> cidrs;
  std::string ca_secret;  // in our namespace

  /// Its headless Service, and what follows the name of each of its pods.
  std::string domain() const { return name + "." + namespace_ + ".svc"; }
  /// The name in each of its servers' certificates.
  std::string server_name() const;
  bool operator==(const PeerSite&) const = default;
};

struct StandbySpec {
  PeerSite peer;
  bool starts_as_primary = false;
  std::string token_secret;
  std::chrono::seconds max_lag{30};
};

enum class StandbyPhase {
  Joining,      // no votes, and not every server has the data yet
  Following,    // no votes
  TakingOver,   // a person asked: the votes come here
  Leading,      // the primary
  HandingOver,  // the peer leads, and some servers here still vote
};
std::string_view to_string(StandbyPhase phase);

struct PeerServer {
  std::string name;
  std::string version;  // "" where it has never answered

  bool operator==(const PeerServer&) const = default;
};

/// Of Progress it stores the start of the phase and the wait: no phase has a timeout to suspend.
struct StandbyStatus : Progress {
  StandbyPhase phase = StandbyPhase::Leading;
  std::string nonce;
  std::optional<PeerSite> peer;
  std::string peer_leader;
  std::vector<PeerServer> peer_servers;
  std::int64_t lag_milliseconds = 0;
  std::optional<WallTime> measured_at;
  std::optional<WallTime> behind_since;
  bool was_ahead = false;  // of the primary; Raft does not take back what a server has applied
  std::string cannot_forward_to;  // "POD since TIME"
  std::optional<WallTime> switch_requested_at;
  std::string message;  // why the last request was refused

  /// The peer has led without the servers here, and a person has to choose one site's writes.
  bool has_diverged() const { return waiting_reason == "SitesDiverged"; }
  bool operator==(const StandbyStatus&) const = default;
};

std::optional<StandbySpec> standby_spec(const Cluster& cluster);
/// status.standby; nothing where it is absent or has no known phase.
std::optional<StandbyStatus> standby_status(const Cluster& cluster);
Object to_json(const StandbyStatus& status);

/// The peer that spec names. Where the field was removed too early it is the last one, because
/// closing the network then could cost the quorum.
std::optional<PeerSite> peer_site(const Cluster& cluster);
/// The peer leads, or has led until a moment ago. What needs a leader of our own does not apply.
bool follows_peer(const Cluster& cluster);
/// ... and none of our servers votes, so that any of them may restart or start empty.
bool has_no_votes(const Cluster& cluster);
/// It has never had data, and is to get the peer's: nobody may initialise its servers.
bool awaits_peer(const Cluster& cluster);

/// Begins the name of the auth mount of a cluster that began as a standby.
inline constexpr std::string_view kSiteMountPrefix = "jwt-site-";

/// The auth mount at which the operator and its Jobs log in. A cluster that began as a standby has
/// one of its own, because the first one trusts the peer's Kubernetes.
std::string login_mount(const Cluster& cluster);
/// The name of that mount of its own.
std::string site_login_mount(const Cluster& cluster);

}  // namespace baokeeper::api
