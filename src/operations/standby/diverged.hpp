// Whether the two sites are one Raft cluster, and what happens while they are not. Pure.
#pragma once

#include "observation.hpp"

namespace baokeeper::operations::standby {

/// Only while a server of the peer leads.
bool has_other_data(const Observation& seen);
/// The pods keep our servers from starting, because they would lead with older data.
bool waits_on_restored_volumes(const Observation& seen);
bool all_ours_listed(const Observation& seen, bool as_voters);
/// A server of the peer that is in our Raft cluster answers.
bool member_answers(const api::StandbyStatus& status, const Observation& seen);

/// The peer leads without our servers: wait for a person, or rejoin if one has asked for it.
Step decide_diverged(Record record, const Observation& seen);

/// Sites that have diverged stay so until the leader is seen to have the other site's servers as
/// members. Silence proves nothing: a server may restart, or a site be between two leaders.
void keep_diverged(api::StandbyStatus& status, const std::string& peer, const Observation& seen);

/// Approves a rejoin whose servers have stopped, or takes it back.
/// REQUIRES: recovery::awaits_peer_leader()
Step decide_stopped_rejoin(Record record, const Observation& seen);

}  // namespace baokeeper::operations::standby
