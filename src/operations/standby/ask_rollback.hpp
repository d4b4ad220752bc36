// Notices a primary that came back from older volumes. Its Raft still lists the standby, whose
// servers keep what they have applied and skip the primary's new entries up to that index. Their
// data then differs for good, although the indexes agree again. Their pods report that
// (pod/raft_log/overwrite_watch.hpp), but not if they run an earlier release of our program, or
// if the primary's new term is the same as the lost one. Lifetime: Services, Suspicion and
// Observation outlive the call. Reactor thread only.
#pragma once

#include "observation.hpp"

#include "baokeeper/operations/operations.hpp"

namespace baokeeper::operations::standby {

/// Since when each sign has been seen at every look, under one leader of the peer.
struct Suspicion {
  std::string leader;
  std::optional<async::TimePoint> was_ahead_since;
  std::optional<async::TimePoint> cannot_forward_since;
};

/// Sets `seen.was_ahead` and the members after it. `places`: where the servers of both sites
/// answer. `is_in_doubt`: status says that a server cannot forward.
/// REQUIRES: `seen` has the lag and Raft's members of this look
async::Task<void> note_rollback(const Services& services,
                                std::map<std::string, bao::Endpoint> places,
                                bool is_in_doubt,
                                Suspicion& suspicion,
                                Observation& seen);

}  // namespace baokeeper::operations::standby
