// Sends the promotions and demotions of decide_votes.hpp, unless an operation moves votes on
// purpose.
#pragma once

#include "../pass.hpp"
#include "decide_votes.hpp"

#include "baokeeper/servers/raft.hpp"

#include <vector>

namespace baokeeper::workload {

/// False while the peer leads, and while a blue-green upgrade or a move decides who votes.
bool keeps_votes(const api::Cluster& cluster);

/// One round of changes. Autopilot carries them out at its next tick, so the caller reads again.
async::Task<VoteObstacle> change_votes(Pass& pass, servers::Leader leader, std::vector<Vote> votes);

}  // namespace baokeeper::workload
