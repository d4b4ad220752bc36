// What the hold of a restore means for the cluster that it is on: nothing but the restore touches
// it, and status says which restore that is and what it waits for. Pure.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/status/summary.hpp"

namespace baokeeper::workload {

/// `restores`: those of the cluster. State None where nothing holds it.
status::Restoring restore_facts(const api::Cluster& cluster,
                                const std::vector<api::Restore>& restores);

/// A restore whose outcome is not known, that is gone, or whose Job does not start.
std::optional<api::Problem> restore_problem(const api::Cluster& cluster,
                                            const status::Restoring& facts,
                                            const std::vector<api::Restore>& restores);

}  // namespace baokeeper::workload
