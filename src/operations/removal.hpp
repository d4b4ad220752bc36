// How an operation deletes a server's pod or volume: with a permit of the gate
// (servers/quorum.hpp). Nothing that is not provably this cluster's is deleted, and no volume of a
// set that a pod could use. Lifetime: Services outlives every call. Reactor thread only.
#pragma once

#include "outcome.hpp"

#include "baokeeper/operations/operations.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <string>

namespace baokeeper::operations {

/// Emits the Event of an outage that `permit` is for.
void announce_outage(const Services& services,
                     const api::Cluster& cluster,
                     const servers::Permit& permit);

/// Deletes the pod or the data PVC of the server that `verdict` permits it for, or fails with what
/// it waits for.
async::Task<Outcome> take_down(const Services& services,
                               std::shared_ptr<const api::Cluster> cluster,
                               servers::Verdict verdict,
                               kube::Resource kind,
                               std::string uid,
                               std::optional<int> grace_seconds = {});

/// The StatefulSet of `revision` ("" for the one without), with its pods.
async::Task<Outcome> remove_workload(const Services& services,
                                     api::Cluster cluster,
                                     std::string revision,
                                     servers::Quorum quorum);

/// The volumes of its first `replicas` servers; refused while the StatefulSet is there.
async::Task<Outcome> remove_volumes(const Services& services,
                                    api::Cluster cluster,
                                    std::string revision,
                                    int replicas,
                                    servers::Quorum quorum);

/// One volume, if it is there and this cluster's. Kubernetes keeps it until its pod has ended.
async::Task<Outcome> delete_volume(const Services& services,
                                   api::Cluster cluster,
                                   kube::Ref ref,
                                   servers::Permit permit);

}  // namespace baokeeper::operations
