// From the store to what a rehearsal's decision reads. It costs no request.
#pragma once

#include "../cluster_memory.hpp"
#include "decide.hpp"

namespace baokeeper::operations::rehearsal {

/// The cluster as it would be, were `target` in its spec.
api::Cluster asking_for(const api::Cluster& live, const Target& target);

Observation observe(const Services& services,
                    const api::Cluster& live,
                    const Status& status,
                    const ClusterMemory& memory);

}  // namespace baokeeper::operations::rehearsal
