// What backups, restore tests and switch-overs have told as an Event, and is still so. It belongs
// in status.problems, but the servers are well, so it does not make the cluster Degraded. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/problem.hpp"

#include <vector>

namespace baokeeper::workload {

std::vector<api::Problem> lasting_notices(const api::Cluster& cluster, api::WallTime now);

}  // namespace baokeeper::workload
