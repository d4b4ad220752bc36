// What people and metrics are told of restore tests: Events and audit lines when the record
// changes, gauges as it stands.
#pragma once

#include "../record.hpp"
#include "../teller.hpp"
#include "observation.hpp"
#include "step.hpp"

namespace baokeeper::operations::drill {

/// After `before` became `after` through `step`, and that is stored.
void tell(const Teller& teller, const Step& step, const Record& before, const Record& after);

/// The gauges of the cluster's restore tests; none where it has none.
void measure(const Teller& teller, const Record& record);

}  // namespace baokeeper::operations::drill
