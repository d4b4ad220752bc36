// What the mover pod makes of the servers' answers and of Kubernetes' objects during an outage.
// Pure.
#pragma once

#include "../step.hpp"

#include <span>

namespace baokeeper::mover {

/// What one server answered to sys/leader.
enum class Role { Silent, Sealed, Standby, Leader };

Role role_in(const Reply& reply);

enum class Standbys {
  StillAnswer,
  Gone,
  /// Another server leads, or could be elected. Its volume may have writes that the leader's lacks.
  LeaderChanged,
};

/// `roles`: of all servers at about the same time. `leader`: the one whose volume is read.
Standbys judge_standbys(std::span<const Role> roles, std::size_t leader);

/// What one server of a frozen Vault has shown in sys/leader.
struct Sight {
  async::TimePoint answered_at;
  async::TimePoint voted_at;  // its last answer while it was unsealed
  async::TimePoint applied_at{};
  Role role = Role::Standby;  // until it is known
  bool refuses = false;
  std::int64_t applied = 0;  // the highest index so far
  std::int64_t logged = 0;   // in its last answer, if it led then
};

void take_in(Sight& sight, const Reply& reply, async::TimePoint now);

struct Frozen {
  std::optional<std::size_t> leader;
  /// The last index that Vault has acknowledged, or is about to. A snapshot must have it.
  std::int64_t needed = 0;
  /// Too few servers answer for a write to succeed.
  bool is_alone = false;
  /// A snapshot that begins now may be the last one.
  bool is_at_rest = false;
  /// There is no leader to take a snapshot from, and no majority to elect one.
  bool is_leaderless = false;
  /// Of a server that answers, or did a moment ago. Nothing once all are off.
  std::optional<std::size_t> answering;
};

Frozen judge_frozen(std::span<const Sight> sights, async::TimePoint now);

/// Whether a container of it may run. A pod on a node that is cut off does not answer either, and
/// may still reach the databases.
bool may_run(const json::object& pod);

/// The last words of that container if it has ever ended; nothing otherwise.
std::optional<std::string> container_end(const json::object& pod, std::string_view container);

/// Whether the cluster has the data. An error where it will not get it.
Result<bool> is_restored(const json::object& cluster);

/// Status can be lost, so only one that says "Empty" proves that no client has written.
bool is_unused(const json::object& cluster);

}  // namespace baokeeper::mover
