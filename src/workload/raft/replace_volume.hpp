// The one place where the workload pass deletes a data volume of a living cluster. It deletes by
// UID.
#pragma once

#include "../pass.hpp"
#include "decide_membership.hpp"

#include "baokeeper/base/reason.hpp"
#include "baokeeper/servers/quorum.hpp"

namespace baokeeper::workload {

/// Deletes claim and pod of `decision.ordinal` after reading the claim again. The StatefulSet makes
/// them anew.
async::Task<void> replace_volume(Pass& pass, servers::Permit permit, MembershipDecision decision);

/// The same for server 0 of a cluster that no client has ever reached.
async::Task<void> replace_unused_volume(Pass& pass, MembershipDecision decision);

/// Deletes a claim; one that is still mounted goes with its pod.
async::Task<void> remove_volume(Pass& pass, servers::Permit permit, ClaimView claim, Reason reason);

}  // namespace baokeeper::workload
