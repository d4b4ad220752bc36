// The checks. Each reads what is due, and puts its findings into the visit's status. What it cannot
// read, it leaves as status has it.
#pragma once

#include "visit.hpp"

namespace baokeeper::operations::warnings {

/// Leases and unused space, from sys/metrics. REQUIRES: meet_leader()
async::Task<void> check_metrics(Visit& visit);

/// Goes on for about a second; memory.pki.scan says whether more is left. REQUIRES: meet_leader()
async::Task<void> check_pki(Visit& visit);

/// Needs no leader and no login. Gives the time at which a start that is under way becomes slow.
async::Task<std::optional<Time>> check_starts(Visit& visit);

/// Needs no leader and no login, and no request while the servers stay where they are.
async::Task<void> check_placement(Visit& visit);

}  // namespace baokeeper::operations::warnings
