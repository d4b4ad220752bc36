// The next step of a recovery from a surviving volume. Pure. Its rules:
//
// - It begins only on a person's request, and stops no server before a person has chosen the
//   survivor by the nonce of the last survey. It ends by itself if a server leads before that.
// - No old volume is ever written or deleted.
// - Once the servers have stopped, the volumes are read again. If one has changed, the approval was
//   for other data, and the survey begins anew.
// - One write of status makes the copy the cluster's data. Until then, a cancelled recovery or a
//   lost status brings the old servers back.
#pragma once

#include "../lock/decide.hpp"
#include "observation.hpp"

namespace baokeeper::operations::recovery {

Step decide(const Record& record, const Observation& seen);

/// Whether the decision depends on what the servers answer.
bool needs_answers(const Record& record, const Observation& seen);
/// It takes the lock from an upgrade or backup, which cannot end without a leader.
lock::Claim claim_of(const Record& record);

/// `record`, with the servers about to be replaced by empty ones that join the peer of a standby.
Record with_rejoin(Record record, int generation, WallTime now);

/// Eight hex digits that no earlier request can have.
std::string new_nonce(std::string_view cluster_uid, std::string_view last, WallTime now);

/// The servers of a rejoin have stopped, at the start of the phase. operations/standby approves it
/// or takes it back.
bool awaits_peer_leader(const api::RecoveryStatus& status);

}  // namespace baokeeper::operations::recovery
