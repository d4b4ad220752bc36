// Takes a server out of Raft. Nothing is believed but the leader's own configuration afterwards: a
// removal of an unknown id is answered like any other.
#pragma once

#include "../pass.hpp"

#include "baokeeper/base/reason.hpp"

#include <string>

namespace baokeeper::workload {

struct PeerRemoval {
  bool gone = false;     // read back from the leader
  bool refused = false;  // trying again soon will not help
  std::string why;       // it is not gone, for people
};

/// Removes the peer with exactly this id. REQUIRES: the caller has found, in this step, that the
/// others hold the quorum without it. `reason` is for the audit log.
async::Task<PeerRemoval> remove_peer(Pass& pass, std::string id, Reason reason);

}  // namespace baokeeper::workload
