// The effects of a rehearsal. Each may be repeated. Lifetime: `services` and `memory` outlive the
// calls. Reactor thread only.
#pragma once

#include "../cluster_memory.hpp"
#include "decide.hpp"

namespace baokeeper::operations::rehearsal {

/// REQUIRES: `step.next` for every act but Clear.
async::Task<Outcome> perform(const Services& services,
                             std::shared_ptr<const api::Cluster> live,
                             Step step,
                             Observation seen,
                             ClusterMemory& memory);

/// Deletes all that a rehearsal of the cluster `live` with `uid` makes. That cluster may be gone.
async::Task<Outcome> clear_away(const Services& services, ClusterKey live, std::string uid);

}  // namespace baokeeper::operations::rehearsal
