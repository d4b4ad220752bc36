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
