// The Job of a backup or restore whose pod does not start. Pure.
#pragma once

#include "baokeeper/api/problem.hpp"

#include <chrono>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// A new pod may wait this long for a node or its image without being a problem.
inline constexpr std::chrono::seconds kUsualJobStart{30};

/// Whether the reason says that no node takes the pod, that its image cannot be pulled, or that it
/// or its container is refused.
bool is_stuck_job(const Reason& reason);

/// The ways to get that pod started. `job` may be empty. REQUIRES: is_stuck_job(reason)
std::vector<WayOut> ways_to_start_job(const Reason& reason, std::string_view job);

}  // namespace baokeeper::api
