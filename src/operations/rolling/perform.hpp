// One effect of an upgrade: idempotent, at most one external change, made only after the facts that
// decide it were read live. What follows from status alone (accepted template, partition, lock) is
// no effect: it is done once it is written. Lifetime: Services outlive every call.
// Reactor thread only.
#pragma once

#include "../outcome.hpp"
#include "../upgrade/questions.hpp"
#include "step.hpp"

#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <functional>

namespace baokeeper::operations::upgrade {

/// REQUIRES: the step is an act, other than AcquireLock.
async::Task<Outcome> perform(const Services& services,
                             std::shared_ptr<const api::Cluster> cluster,
                             Record record,
                             Step step,
                             Observation seen,
                             Endpoints servers,
                             Memory& memory);

}  // namespace baokeeper::operations::upgrade
