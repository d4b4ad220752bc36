// One effect of a blue-green upgrade: idempotent, at most one external change, made only after the
// facts that decide it were read live. What follows from status alone (templates, Services, the
// lock) is no effect: it is done once it is written. Lifetime: Services outlive every
// call. Reactor thread only.
#pragma once

#include "../outcome.hpp"
#include "memory.hpp"
#include "questions.hpp"
#include "step.hpp"

#include "baokeeper/operations/operations.hpp"

namespace baokeeper::operations::blue_green {

/// REQUIRES: the step is an act, other than AcquireLock.
async::Task<Outcome> perform(const Services& services,
                             std::shared_ptr<const api::Cluster> cluster,
                             Record record,
                             Step step,
                             Observation seen,
                             Endpoints servers,
                             Memory& memory);

}  // namespace baokeeper::operations::blue_green
