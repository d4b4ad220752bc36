// A backup or restore Job has no CPU limit, so that a large snapshot is not slowed down. A
// ResourceQuota that counts limits.cpu refuses such a pod, unless a LimitRange fills the limit in.
// Only the API server knows both, so it is asked with a dry run. Lifetime: the client outlives the
// call.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/resources/catalog.hpp"

#include <memory>

namespace baokeeper::operations {

/// The Job, with a CPU limit if its pod needs one. Any other answer, or none, leaves it as it is.
/// Nobody is asked if the servers have no CPU limit: such a quota would refuse them, too.
async::Task<resources::Desired> meet_quota(kube::Api& api,
                                           std::shared_ptr<const api::Cluster> cluster,
                                           resources::Desired job);

}  // namespace baokeeper::operations
