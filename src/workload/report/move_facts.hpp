// What the conditions say of a move from servers elsewhere: from spec.moveFrom and status.moveIn
// alone, so that they are right whoever leads. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/status/summary.hpp"

#include <optional>

namespace baokeeper::workload {

status::MovingIn move_facts(const api::Cluster& cluster);

/// What keeps the move from going on, for condition Degraded.
std::optional<api::Problem> move_trouble(const api::Cluster& cluster);

}  // namespace baokeeper::workload
