// The next step of a rolling upgrade: one, from the record (what survives) and the observation
// (what is). Pure, and total: every state ends in Idle, in a Wait with a deadline or a person to
// wait for, or goes on.
//
// Guarantees, whatever the record and the observation say: no template changes before the lock is
// held, nor before the snapshot that spec asks for is stored and was found right; a server is taken
// down only with a permit, and when all others are back (unless a minority of the new version
// leads); no step-down within 12 s of another.
#pragma once

#include "../record.hpp"
#include "../upgrade/observation.hpp"
#include "step.hpp"

namespace baokeeper::operations::upgrade {

Step decide(const Record& record, const Observation& seen);

/// The claim to the lock that AcquireLock makes. For an upgrade that has not begun it has a new
/// operation id, which next_status() takes over.
lock::Claim claim_of(const Record& record, const Observation& seen);

/// Eight hex digits: of the id before it, the cluster, the wish and the second.
std::string new_operation_id(const Observation& seen, std::string_view before = {});

}  // namespace baokeeper::operations::upgrade
