// A cluster and its objects as operations know them: from the store, judged as the workload pass
// judges it, or read from the API server where a watch may be behind. Reactor thread only.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"

#include <memory>
#include <string>
#include <vector>

namespace baokeeper::operations {

/// Null when it is gone or cannot be read.
std::shared_ptr<const api::Cluster> cluster_in(const kube::Store& store, const ClusterKey& key);
std::shared_ptr<const api::Cluster> cluster_in(const Services& services, const ClusterKey& key);

/// Why the spec of `cluster` cannot work, which the workload pass then does not render; "" where it
/// can.
std::string spec_problem(const api::Cluster& cluster);

/// `objects`, and all pods and volumes of `cluster`, as the API server has them, into the store. An
/// object that is gone stays in the store until its watch or a list tells. The first error ends it.
async::Task<Result<Done>> read_workload(kube::Api& api,
                                        kube::Store& store,
                                        api::Cluster cluster,
                                        std::vector<kube::Ref> objects);

}  // namespace baokeeper::operations
