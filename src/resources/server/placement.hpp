// Where pods run: spec.scheduling for servers, and the part of it that Jobs and copies follow.
// Pure.
#pragma once

#include "baokeeper/resources/inputs.hpp"

namespace baokeeper::resources {

/// Adds to the spec of a server's pod what spec.scheduling says, and the operator's own spreading.
void place_server(Object& pod, const Inputs& inputs);

/// nodeSelector, tolerations and node affinity of spec.scheduling, as members of a pod's spec.
Object node_placement(const api::Cluster& cluster);
/// Adds those to the spec of a short-lived pod, which would otherwise find no node in a tainted
/// pool. Kubernetes evicts it soon from a node that does not respond.
void place_job(Object& pod, const api::Cluster& cluster);

}  // namespace baokeeper::resources
