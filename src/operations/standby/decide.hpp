// The next step of a cluster that has a peer. Pure. The two operators never talk to each other;
// each reads its role from Raft, and these rules keep them from working against each other:
//
// - Only a person's request makes a standby take votes, and only the site that takes them moves
//   them: promote ours, demote theirs, as in a move (job/peer_action.hpp).
// - A site that follows gives up its own votes. One whose server leads takes the peer's away only
//   after a restore, or when they have stopped moving (workload/raft/change_votes.cpp).
// - A lost link looks like a lost site, so no standby promotes itself. That is a recovery
//   (operations/recovery), and so is the way in which a site begins again with empty volumes.
// - A site that may have writes that the other lacks gives them up only on a person's word. That is
//   also true of a standby that the primary no longer lists.
// - It does so only if the other site still leads after its own servers have stopped. Two sites
//   that rejoin at the same moment cannot both see that.
#pragma once

#include "observation.hpp"

namespace baokeeper::operations::standby {

Step decide(const Record& before, const Observation& seen);

/// For servers without votes whose leader answers (decide_servers.cpp): version, entries in Raft
/// and volumes. Nothing: they are as spec says.
std::optional<Step> decide_release(Record record, const Observation& seen);
std::optional<Step> decide_servers(Record record, const Observation& seen);
/// Why they could not take the votes now, as a sentence; "" if they can.
std::string why_no_switch(const Observation& seen);

/// The peer's servers that vote, or could: those of Raft that answer, without read replicas.
std::vector<std::string> peer_ids(const Observation& seen);

}  // namespace baokeeper::operations::standby
