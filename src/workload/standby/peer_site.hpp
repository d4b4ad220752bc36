// What the workload pass does for a cluster whose leader is at spec.standby.peer: whom its servers
// join, its own logins in the shared data, and the moment in which it counts as initialized. The
// roles of the two sites are an operation (src/operations/standby). Lifetime: Pass outlives every
// call. Reactor thread only.
#pragma once

#include "../pass.hpp"

#include "baokeeper/resources/inputs.hpp"

namespace baokeeper::workload {

/// Fills in whom empty servers join. False: a request failed, which is noted.
async::Task<bool> name_peer_site(Pass& pass, resources::Inputs& inputs);

/// Where the leader answers, here or at the peer; nothing while none is known.
std::optional<bao::Endpoint> leader_endpoint(const Pass& pass);

/// In the place of an initialization. True: a server has the primary's data, and the operator has a
/// login there.
async::Task<bool> has_joined_peer(Pass& pass);

}  // namespace baokeeper::workload
