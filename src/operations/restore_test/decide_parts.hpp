// The parts of decide(): when one begins, and how one that runs goes on.
#pragma once

#include "decide.hpp"

#include "baokeeper/base/reason.hpp"

namespace baokeeper::operations::drill {

/// REQUIRES: no test runs
Step decide_due(const Record& record, const Observation& seen);
/// REQUIRES: one runs
Step decide_running(const Record& record, const Observation& seen);

Step step(Step::Kind kind, Reason reason = {}, std::string message = {});

}  // namespace baokeeper::operations::drill
