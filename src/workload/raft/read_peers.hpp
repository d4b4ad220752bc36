// The leader's Raft configuration for decisions about who belongs to it, and whether that is the
// workload's to decide at all.
#pragma once

#include "../pass.hpp"

#include <string>

namespace baokeeper::workload {

/// Keeps it in memory for the next Observation. Otherwise why it is not known, for people.
async::Task<std::string> read_peers(Pass& pass);

/// While the servers of a blue-green upgrade only listen, one of those that serve is helped as
/// ever. From the first promotion on who votes, and who is in the configuration at all, is the
/// upgrade's: a server that it removed is no loss, and one that it demoted must not come back as a
/// voter.
bool votes_as_ever(const api::Cluster& cluster);

}  // namespace baokeeper::workload
