// No kubelet ends the pod of a node that is gone, and Kubernetes fails no Job while such a pod is
// Terminating. So the operator removes its own short-lived pods there, for all operations alike.
// Each operation has by then read that the pod is lost (pod_trouble.hpp). Servers are never
// touched. Lifetime: Services outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/operations/operations.hpp"

#include <optional>

namespace baokeeper::operations {

/// When the operator deletes this pod, by force if it is being deleted already. Nothing: it does
/// not. Pure.
std::optional<async::WallTime> abandoned_at(const kube::Object& pod);

/// Deletes the cluster's pods whose time has come, and gives the time until the next one's.
async::Task<Result<async::Duration>> abandon_lost_pods(const Services& services, ClusterKey key);

}  // namespace baokeeper::operations
