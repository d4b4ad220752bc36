// Who votes, who should, and whom OpenBao lists as a non-voter: the input of decide_votes.hpp.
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

/// REQUIRES: the peers were read. Unless the servers were `measured` just now, `caught_up` only
/// says that they run.
std::vector<Vote> votes_in(const Observation& seen, bool measured);

}  // namespace baokeeper::workload
