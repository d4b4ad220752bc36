// The read replicas as the store shows them, for their step and for status. No request is made.
#pragma once

#include "../pass.hpp"
#include "decide_read_replicas.hpp"

namespace baokeeper::workload {

/// Whether spec asks for any, or something of them is left. For most clusters nothing else is done.
bool has_read_replicas(const Pass& pass);

/// Their objects, what they answered, and what spec and the cluster's state allow. Without leader,
/// peers and template.
ReadReplicas see_read_replicas(const Pass& pass);

/// The counts of pass.facts.read_replicas, also in a pass that did not come to their step.
void count_read_replicas(Pass& pass);

}  // namespace baokeeper::workload
