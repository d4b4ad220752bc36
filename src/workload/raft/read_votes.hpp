// Reads from the leader who votes and whom OpenBao lists as a non-voter, and measures who has
// caught up. The input of decide_votes.hpp.
#pragma once

#include "../pass.hpp"
#include "decide_votes.hpp"

#include <vector>

namespace baokeeper::workload {

/// How many servers should vote now. While the cluster grows or shrinks, it is the smaller number.
int wanted_voters(const Observation& seen);

/// Its server has started. One with a stale cache is not Ready, and votes all the same.
bool runs_server(const Observation& seen, int ordinal);

/// Whether asking again will not help: the operator has no login, or its request is refused.
bool is_lasting(const Error& error);

/// Writes nothing. `caught_up` of the cluster's own servers only says that they answer.
async::Task<Result<std::vector<Vote>>> read_votes(Pass& pass, PodView leader, bao::Token token);

/// Makes a commit, and keeps `caught_up` only for the servers that apply it. Autopilot's word is
/// not enough, because it calls a server healthy that receives no data.
async::Task<Result<std::vector<Vote>>> confirm_caught_up(Pass& pass,
                                                         PodView leader,
                                                         bao::Token token,
                                                         std::vector<Vote> votes);

}  // namespace baokeeper::workload
