// What a person asked for, against what is under way. Pure. The table is that of
// docs/operations/blue-green.md.
#pragma once

#include "../../record.hpp"
#include "../../requests.hpp"
#include "../observation.hpp"
#include "../step.hpp"

#include <optional>

namespace baokeeper::operations::blue_green {

/// No upgrade under way: begin one, answer requests, delete what was held long enough, or nothing.
Step decide_idle(const Record& record, const Observation& seen);
/// Requests that nobody has answered. Nothing: there are none. REQUIRES: an upgrade is active
std::optional<Step> decide_requests(const Record& record, const Observation& seen);
/// spec asks for another target than the one under way. Nothing: it does not, or it cannot be
/// helped. REQUIRES: an upgrade is active
std::optional<Step> decide_drift(const Record& record, const Observation& seen);
/// Break glass is active. REQUIRES: record.break_glass->active
Step decide_break_glass(const Record& record, const Observation& seen);

/// Values of requests that nobody has answered, as they are kept in status; "" for none.
api::HandledRequests pending_requests(const Record& record, const Observation& seen);

}  // namespace baokeeper::operations::blue_green
