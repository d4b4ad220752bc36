// A cluster that takes over the data of OpenBao servers elsewhere while they run: what
// spec.moveFrom asks for, and what status.moveIn keeps of it. The phases are those of a blue-green
// upgrade whose Blue is not ours. Values only; reading trusts no schema. Status is owned by field
// manager baokeeper-operations.
#pragma once

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/base/reason.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// The lock's names for a move.
inline constexpr std::string_view kMoveOperation = "MoveIn";
inline constexpr std::string_view kMoveHolder = "openbaocluster/move-in";

/// The seal of servers that people open with their unseal keys.
inline constexpr std::string_view kShamir = "shamir";

/// spec.moveFrom. Names of Secrets in the cluster's own namespace; "" for none.
struct MoveFrom {
  std::vector<std::string> addresses;
  std::string ca_secret;
  std::string token_secret;
  std::string keys_secret;

  bool operator==(const MoveFrom&) const = default;
};

/// An address such as https://openbao-0.openbao-internal.vault.svc:8200, taken apart.
struct ServerAddress {
  bool tls = true;
  std::string host;
  std::uint16_t port = 8200;

  bool operator==(const ServerAddress&) const = default;
};

/// One of the servers that are to be left.
struct OldServer {
  std::string id;               // in Raft
  std::string address;          // as spec has it
  std::string cluster_address;  // in Raft

  bool operator==(const OldServer&) const = default;
};

/// status.moveIn: all that a new leader of the operator needs to go on.
struct MoveInStatus : Progress {
  BlueGreenPhase phase = BlueGreenPhase::Idle;
  std::string operation_id;
  WallTime started_at{};
  std::string version;  // of the old servers, once the checks have passed
  std::string seal;     // their type of it
  std::vector<OldServer> old_servers;
  std::optional<WallTime> synced_since;
  std::optional<WallTime> promotion_approved_at;
  std::optional<WallTime> leading_since;  // one of ours leads, and only ours vote
  std::optional<WallTime> release_approved_at;
  WayBack way_back = WayBack::Open;
  std::string leader;  // its id in Raft
  int elections = 0;
  bool removing = false;  // ours go, because the move is taken back
  std::vector<UpgradeCheck> checks;
  std::optional<UpgradeFailure> failure;
  std::optional<WallTime> completed_at;
  std::optional<WallTime> own_seal_since;  // from Shamir: new servers start with spec.unseal

  bool operator==(const MoveInStatus&) const = default;
};

std::optional<MoveFrom> move_from(const Cluster& cluster);
/// Nothing for what is no address of a server.
std::optional<ServerAddress> parse_server_address(std::string_view text);

/// status.moveIn; nothing where it is absent or empty.
std::optional<MoveInStatus> move_in_status(const Cluster& cluster);
Object to_json(const MoveInStatus& status);

/// A move is under way.
bool is_active(const MoveInStatus& status);
bool is_moving_in(const Cluster& cluster);
/// The data of this cluster is elsewhere, and is to come here: nobody may initialise its servers.
bool awaits_data(const Cluster& cluster);
/// The same where it comes by a move, and not from the peer of a standby.
bool awaits_move(const Cluster& cluster);
/// The step of a move in which the StatefulSet may be there: after the checks, and until a move
/// that is taken back removes it. True without a move.
bool may_have_servers(const Cluster& cluster);
/// People open the old servers by hand, and let in only who has no seal of its own. So the new
/// servers start without one until they have the data.
bool joins_without_seal(const Cluster& cluster);
/// A move was taken back, and the new servers go: there is no cluster any more.
bool are_servers_removed(const Cluster& cluster);
/// Votes are on their way from the old servers to ours, or back: nobody restarts or replaces one.
bool are_votes_moving(const Cluster& cluster);
/// A move has begun to give our servers votes, so clients may depend on them.
bool has_moved_votes(const Cluster& cluster);
/// Old servers may still be in the Raft configuration: ours have to reach them.
bool reaches_old_servers(const Cluster& cluster);

/// "true" lets the deletion of a cluster go on although the old servers depend on its servers.
inline constexpr std::string_view kDeleteDuringMoveAnnotation = "openbao.org/delete-during-move";
/// The cluster is being deleted after votes began to move, and nobody has let the old servers go.
bool is_undone_by_deletion(const Cluster& cluster, const MoveInStatus& status);

}  // namespace baokeeper::api
