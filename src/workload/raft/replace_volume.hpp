// The one place that deletes a data volume of a living cluster. It reads the facts that allow it
// again, live, and deletes by UID.
#pragma once

#include "../pass.hpp"
#include "decide_membership.hpp"

#include "baokeeper/base/reason.hpp"

namespace baokeeper::workload {

/// Deletes claim and pod of `decision.ordinal` after reading both again. The StatefulSet makes them
/// anew. REQUIRES: the caller has confirmed with the servers, in this step, that the volume holds
/// nothing, or only what a quorum of other servers has too.
async::Task<void> replace_volume(Pass& pass, MembershipDecision decision);

/// Deletes the claim of a server that has left Raft; one that is still mounted goes with its pod.
async::Task<void> remove_volume(Pass& pass, ClaimView claim, Reason reason);

}  // namespace baokeeper::workload
