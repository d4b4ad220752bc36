// What the record says after a step: pure, and the only place that writes it. The loop persists the
// result when it differs from the record, and never anything else.
#pragma once

#include "../outcome.hpp"
#include "../record.hpp"
#include "../upgrade/observation.hpp"
#include "step.hpp"

namespace baokeeper::operations::upgrade {

/// The record after `step` with `outcome`. `seen` is the observation that the step was decided on;
/// what it shows of leaders and of the way back is noted with every step. An outcome that is not
/// Done changes no progress: the next observation tells what happened.
Record next_status(const Record& record,
                   const Step& step,
                   const Outcome& outcome,
                   const Observation& seen);

}  // namespace baokeeper::operations::upgrade
