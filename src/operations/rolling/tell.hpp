// What people are told of a step: Events, audit lines, metrics. Nothing is told twice for the same
// record. Reactor thread only.
#pragma once

#include "../upgrade/tell_parts.hpp"
#include "decide.hpp"

namespace baokeeper::operations::upgrade {

/// After the record was persisted. `before` and `after`: the record around the step.
void tell(const Teller& teller,
          const Step& step,
          const Record& before,
          const Record& after,
          const Observation& seen);

/// Gauges of a cluster, with or without an upgrade. `completed`: it has just ended well.
void measure(const Teller& teller, const Record& record, bool completed);

}  // namespace baokeeper::operations::upgrade
