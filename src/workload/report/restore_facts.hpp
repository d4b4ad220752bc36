// What the hold of a restore means for the cluster that it is on: nothing but the restore touches
// it, and status says which restore that is and what it waits for. Pure.
#pragma once

#include "baokeeper/api/restore.hpp"
#include "baokeeper/status/summary.hpp"

namespace baokeeper::workload {

/// `restores`: those of the cluster. State None where nothing holds it.
status::Restoring restore_facts(const api::Cluster& cluster,
                                const std::vector<api::Restore>& restores);

}  // namespace baokeeper::workload
