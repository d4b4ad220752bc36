// The services of restore tests, each idempotent: the restore and the copy of the seal key, made
// and removed. No value of a Secret gets into a message. Lifetime: what Effects names outlives
// every call. Reactor thread only.
#pragma once

#include "../outcome.hpp"
#include "../record.hpp"
#include "memory.hpp"
#include "next_status.hpp"

#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"

#include <functional>
#include <memory>
#include <string>

namespace baokeeper::operations::drill {

/// REQUIRES: the step is an act, and a test runs
async::Task<Outcome> perform(const Services& services,
                             std::shared_ptr<const api::Cluster> cluster,
                             api::ActiveRestoreTest test,
                             Step step,
                             Observation seen,
                             Memory& memory);

/// A restore whose source cluster no longer knows of it, with its copy of the key; `of`: the value
/// of its annotation.
async::Task<Outcome> remove_orphan(const Services& services,
                                   ClusterKey key,
                                   std::string uid,
                                   std::string of);

}  // namespace baokeeper::operations::drill
