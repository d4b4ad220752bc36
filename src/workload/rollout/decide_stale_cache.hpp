// Which server restarts because it caught up by a snapshot. OpenBao replaces the data of such a
// standby and keeps its caches, so it answers with old secrets, policies and mounts until it
// restarts or leads. Its pod reports that and is not Ready, so no client is sent to it. It still
// votes, though: unlike other pods that are not Ready it may be what the quorum rests on. Pure.
#pragma once

#include "baokeeper/base/server_report.hpp"
#include "baokeeper/workload/observation.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// By then a server that was told to restart has ended, or never will: the time that the request
/// counts, and as much again both for the node's clock and for the server's shutdown.
inline constexpr std::chrono::seconds kTimeToEnd = 3 * kRestartLasts;

/// One server of the Raft cluster: of either colour, or a read replica.
struct RaftServer {
  PodView pod;
  ServerView answer{};
  bool votes = true;
};

struct StaleCaches {
  std::vector<RaftServer> servers;
  int voters = 0;
  /// False: the Raft configuration is not known, so no voter may be away.
  bool knows_voters = false;
  /// Index of a commit that was made just before the servers were asked. Nothing: the operator has
  /// no login, and only time shows that a server is back.
  std::optional<std::uint64_t> commit;
  WallTime now{};
};

/// Whether the pods alone leave a restart of `stale` possible, so that it is worth a commit.
bool may_spare(const StaleCaches& seen, const RaftServer& stale);

/// Whether the quorum holds while `stale` restarts.
bool can_spare(const StaleCaches& seen, const RaftServer& stale);

/// Whether only its container has to end. The pod then keeps its address, and the leader reaches it
/// ten seconds sooner. A pod that was asked for that in vain is deleted.
bool restarts_in_place(const PodView& stale, WallTime now);

/// It was asked for that, and may still do it.
bool is_restarting_in_place(const PodView& pod, WallTime now);

/// For people, when a restart has been waiting for long.
std::string stale_cache_message(const PodView& pod);

}  // namespace baokeeper::workload
