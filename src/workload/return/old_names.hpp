// Volumes that were copied into another namespace, by a backup tool say. Raft keeps the DNS names
// of its servers in the data, so the servers start, open their data, call each other by names that
// do not exist here, and nobody can be elected. Pure.
#pragma once

#include "baokeeper/workload/observation.hpp"

#include <string>

namespace baokeeper::workload {

/// Every server runs and is unsealed, and their volumes say that the names are others, or were made
/// for another OpenBaoCluster and say nothing. REQUIRES: nobody leads.
bool may_have_old_names(const Observation& seen);

/// The sentence for a condition.
std::string old_names_message(const Observation& seen);

}  // namespace baokeeper::workload
