// The ways out of a recovery that is blocked, and of the problems between two sites. Pure but for
// reading the store. Lifetime: Pass outlives the calls.
#pragma once

#include "../pass.hpp"

#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"

namespace baokeeper::workload {

std::vector<api::WayOut> ways_of_recovery(const Pass& pass, const api::RecoveryStatus& status);

/// For status.waiting_reason. None: those of the reason will do.
std::vector<api::WayOut> ways_of_standby(const Pass& pass, const api::StandbyStatus& status);

}  // namespace baokeeper::workload
