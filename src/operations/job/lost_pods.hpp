// No kubelet ends the pod of a node that is gone, and Kubernetes fails no Job while such a pod is
// Terminating. So the operator removes its own short-lived pods there, for all operations alike.
// Each operation has by then read that the pod is lost (pod_trouble.hpp). Servers are never
// touched. Lifetime: Services outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/operations/operations.hpp"

#include <optional>

namespace baokeeper::operations {

/// What is known beside Kubernetes' word that a node is lost.
struct NodeEvidence {
  bool is_confirmed = false;  // a server there does not answer its leader
  /// The operator ends when the API server is away, so Kubernetes may have returned just then.
  async::WallTime operator_started{};
};

/// Whether a server of that cluster confirms it for the node of `pod`.
bool is_loss_confirmed(const kube::Store& store, const ClusterKey& key, const kube::Object& pod);

/// From when the node of this pod counts as lost. Nothing: Kubernetes does not say that it is.
/// Pure.
std::optional<async::WallTime> node_given_up_at(const kube::Object& pod, NodeEvidence evidence);

/// When the operator deletes this pod, by force if it is being deleted already. Nothing: it does
/// not. Pure.
std::optional<async::WallTime> abandoned_at(const kube::Object& pod, NodeEvidence evidence);

/// Deletes the cluster's pods whose time has come, and gives the time until the next one's.
async::Task<Result<async::Duration>> abandon_lost_pods(const Services& services,
                                                       ClusterKey key,
                                                       async::WallTime operator_started);

}  // namespace baokeeper::operations
