// The next step of a move: one, from the record (what survives) and the observation (what is).
// Pure.
//
// Guarantees, whatever both say: new servers get votes only when they have all data; only the peer
// state machines of src/job change who votes, and they leave a majority of live voters at every
// moment; old servers leave Raft only when a person has said so, and while one of ours leads; ours
// are removed only while an old server leads and none of ours votes.
#pragma once

#include "../record.hpp"
#include "observation.hpp"
#include "step.hpp"

#include "baokeeper/base/reason.hpp"

namespace baokeeper::operations::move_in {

inline constexpr Reason kMoveFromRemoved = "MoveFromRemoved";

Step decide(const Record& record, const Observation& seen);

lock::Claim claim_of(const Record& record, const Observation& seen);

/// It waits for a person, who may take days.
bool waits_for_person(const Step& step);

}  // namespace baokeeper::operations::move_in
