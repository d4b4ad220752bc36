// The way back of a move: the old servers vote and lead again before the new ones go. Pure.
#pragma once

#include "observation.hpp"
#include "step.hpp"

namespace baokeeper::operations::move_in {

/// Phase RollingBack.
Step decide_rolling_back(const api::MoveInStatus& status, const Observation& seen);

/// Phase RollbackCleanup.
Step decide_removal(const api::MoveInStatus& status, const Observation& seen);

}  // namespace baokeeper::operations::move_in
