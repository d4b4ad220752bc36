// How the workload pass gets a permit (servers/quorum.hpp). It reads who votes, makes a commit and
// sees who applies it, but only as far as the answer depends on that. The changes in Raft
// that need a permit are here too.
#pragma once

#include "read_peers.hpp"

#include "baokeeper/base/raft_timing.hpp"

namespace baokeeper::workload {

struct GateAnswer : servers::Verdict {
  Result<servers::Leader> leader = Error{};  // for a change in Raft, which it sends
};

/// `pod` needs only its name, unless it is to restart. `no_key_opens_it`: its server has said so of
/// its volume, which is as good as empty then.
async::Task<GateAnswer> ask_gate(Pass& pass,
                                 servers::Change change,
                                 PodView pod,
                                 servers::Outages outages = {},
                                 bool no_key_opens_it = false);

struct PeerRemoval {
  bool gone = false;     // read back from the leader, which answers an unknown id like any other
  bool refused = false;  // trying again soon will not help
  std::string why;       // it is not gone: a sentence
};

/// Removes the peer with exactly this id, if the gate permits it. `reason` is for the audit log.
async::Task<PeerRemoval> remove_peer(Pass& pass, std::string id, Reason reason);

enum class HandOver {
  Asked,    // another server leads within a second, or this one leads on: look again
  NotNow,   // a server that gave leadership up sits out ten seconds, or the gate waits
  Refused,  // the operator cannot log in, or lacks the right
};

/// If the gate permits it. `reason`: for the audit log. No other one follows within `pause`.
async::Task<HandOver> step_down(Pass& pass,
                                PodView leader,
                                Reason reason,
                                async::Duration pause = kBetweenStepDowns);

/// False during the pause after the last step-down. The cluster is then requeued for its end.
bool is_step_down_due(Pass& pass);

}  // namespace baokeeper::workload
