// Who follows the leader again since its last start: Ready comes ten seconds earlier. Before a
// server is restarted or taken out of Raft, the others have to.
#pragma once

#include "../pass.hpp"

#include "baokeeper/servers/raft.hpp"

namespace baokeeper::workload {

/// Marks the servers that follow: active ones, and those whose own applied index reached a commit
/// made after they became Ready.
async::Task<void> confirm_following(Pass& pass);

/// Makes a commit now, and asks the servers of both colours until they have applied it or are late.
/// Autopilot's word is not enough, because it calls a server healthy that receives no data. Where
/// the operator may make no commit, it is confirm_following().
async::Task<Result<Done>> measure_servers(Pass& pass, Result<servers::Leader> leader);

}  // namespace baokeeper::workload
