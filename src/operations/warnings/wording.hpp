// Figures and commands as the messages of warnings spell them. Pure.
#pragma once

#include "baokeeper/base/cluster_key.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace baokeeper::operations::warnings {

using Time = std::chrono::system_clock::time_point;

/// "40 seconds", "3 hours", "12 days"
std::string rough_duration(std::chrono::duration<double> length);
/// "210 a second", "35 an hour"
std::string rough_rate(double per_second);
/// "640 MiB", "2.2 GiB"
std::string rough_size(std::int64_t bytes);
/// "kubectl baokeeper leases vault -n team"
std::string plugin_command(std::string_view command, const ClusterKey& cluster);

}  // namespace baokeeper::operations::warnings
