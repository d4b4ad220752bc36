// The next step of a blue-green upgrade: one, from the record (what survives) and the observation
// (what is). Pure, and total: every state ends in Idle, in a Wait with a deadline or a person to
// wait for, or goes on.
//
// Guarantees, whatever the record and the observation say: Green is promoted only when Blue could
// be demoted at once; nothing is taken back after the way back is closed; a colour's servers leave
// Raft, and its StatefulSet and volumes go, only while a server of the other colour leads and
// exactly the servers of the other colour vote; the Services select Green only while that is so of
// Green; one executor Job at a time, and nothing else until it is known to have ended.
#pragma once

#include "../../record.hpp"
#include "../observation.hpp"
#include "../step.hpp"

namespace baokeeper::operations::blue_green {

Step decide(const Record& record, const Observation& seen);

/// The claim to the lock that AcquireLock makes. For an upgrade that has not begun it has a new
/// operation id, which next_status() takes over.
lock::Claim claim_of(const Record& record, const Observation& seen);

/// It waits for a person to promote: the lock is let go meanwhile, so that scheduled backups of
/// Blue can run.
bool is_holding(const api::BlueGreenStatus& status, const Observation& seen);

}  // namespace baokeeper::operations::blue_green
