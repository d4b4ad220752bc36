// What is left of a set of servers goes: its StatefulSet, then its volumes. Nothing that is not
// provably this cluster's is deleted, and no volume that a pod could use. REQUIRES of the first
// two: the leader's own configuration, read a moment ago, names none of these servers. Lifetime:
// Services outlives every call. Reactor thread only.
#pragma once

#include "outcome.hpp"

#include "baokeeper/operations/operations.hpp"

#include <string>

namespace baokeeper::operations {

/// The StatefulSet of `revision` ("" for the one without), with its pods.
async::Task<Outcome> remove_workload(const Services& services,
                                     api::Cluster cluster,
                                     std::string revision);

/// The volumes of its first `replicas` servers; refused while the StatefulSet is there.
async::Task<Outcome> remove_volumes(const Services& services,
                                    api::Cluster cluster,
                                    std::string revision,
                                    int replicas);

/// One volume, if it is there and this cluster's. Kubernetes keeps it until its pod has ended.
async::Task<Outcome> delete_volume(const Services& services, api::Cluster cluster, kube::Ref ref);

}  // namespace baokeeper::operations
