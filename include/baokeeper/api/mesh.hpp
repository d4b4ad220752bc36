// Service meshes add a proxy to every pod of a namespace. In a short-lived pod the proxy outlives
// the work, and the cluster's NetworkPolicies keep it from its control plane. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

namespace baokeeper::api {

/// Adds to a pod's `metadata` what asks Istio and Linkerd for no proxy, unless it has a label or an
/// annotation about that already.
void opt_out_of_meshes(kube::Object& metadata);

}  // namespace baokeeper::api
