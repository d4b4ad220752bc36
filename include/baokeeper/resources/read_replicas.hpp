// The objects of a cluster's read replicas. Their pods are those of the voters, but for what
// spec.readReplicas says and for two things: their configuration makes them join without a vote,
// and they never initialise anything. Pure.
//
// The StatefulSet has the update strategy OnDelete, so a changed template restarts nobody. Each pod
// has read_settings() as an annotation, and the operator deletes those with another value.
#pragma once

#include "baokeeper/resources/catalog.hpp"

#include <string>
#include <vector>

namespace baokeeper::resources {

/// 16 hex digits: what spec asks of the pods, with their image. An operator that renders them in
/// another way has the same value, so updating the operator restarts none.
std::string read_settings(const Inputs& inputs);

/// ConfigMap, StatefulSet and, where spec asks for two or more, the disruption budget; in apply
/// order. `inputs.replicas` and `inputs.live_stateful_set` are those of the read replicas.
std::vector<Desired> render_read_replicas(const Inputs& inputs);

/// Service <c>-read. `by_voters`: no read replica can answer, so it selects what <c>-public does.
Desired read_service(const Inputs& inputs, bool by_voters);

}  // namespace baokeeper::resources
