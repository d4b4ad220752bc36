// The leader's Raft configuration for decisions about who belongs to it, wherever that leader is:
// here, at the peer of a standby, or among the old servers of a move.
#pragma once

#include "../pass.hpp"
#include "../ways.hpp"
#include "decide_quorum.hpp"

#include "baokeeper/servers/raft.hpp"

#include <string>

namespace baokeeper::workload {

/// Logs in there. NoLeader where none is known.
async::Task<Result<servers::Leader>> reach_leader(Pass& pass);

/// Keeps it in memory for the next Observation.
async::Task<Result<Done>> read_peers(Pass& pass, Result<servers::Leader> leader);
/// The same with a login of its own.
async::Task<Result<Done>> read_peers(Pass& pass);

/// What a person can do where that has failed.
Ways ways_to_read_peers(const Error& error);

}  // namespace baokeeper::workload
