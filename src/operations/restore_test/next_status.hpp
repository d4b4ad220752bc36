// What the record says after a step of the restore tests: pure, and the only place that writes it.
#pragma once

#include "../outcome.hpp"
#include "../record.hpp"
#include "observation.hpp"
#include "step.hpp"

namespace baokeeper::operations::drill {

Record next_status(const Record& record,
                   const Step& step,
                   const Outcome& outcome,
                   const Observation& seen);

}  // namespace baokeeper::operations::drill
