// The servers of a pass as the gate sees them (servers/quorum.hpp). Pure.
#pragma once

#include "baokeeper/servers/quorum.hpp"
#include "baokeeper/workload/observation.hpp"

namespace baokeeper::workload {

/// False from the first promotion of a blue-green upgrade or a move: it decides who votes then.
bool votes_as_ever(const api::Cluster& cluster);

/// With the votes of `seen.peers`. Without those, `assumes_votes` takes them from status. Servers
/// of a standby, and those that have no data yet, have none in any case.
servers::Quorum quorum_in(const Observation& seen, bool assumes_votes = false);

}  // namespace baokeeper::workload
