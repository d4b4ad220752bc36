// Puts what the cache has of a cluster into the observation of a recovery. It sends no request.
#pragma once

#include "observation.hpp"

#include "baokeeper/kube/store.hpp"

namespace baokeeper::operations::recovery {

/// Without the servers' answers. `spec_problem`: why spec cannot work, or "".
Observation observe(const kube::Store& store,
                    const api::Cluster& cluster,
                    const std::string& spec_problem,
                    WallTime now);

/// The next generation none of whose names a volume of the cluster has.
int free_generation(const kube::Store& store, const api::Cluster& cluster);

}  // namespace baokeeper::operations::recovery
