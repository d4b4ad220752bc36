// How status changes when a recovery begins, takes effect and ends. Pure.
#pragma once

#include "observation.hpp"

namespace baokeeper::operations::recovery {

/// status.recovery of `record`, which gets an empty one where it has none.
api::RecoveryStatus& recovery_of(Record& record);
/// What outlasts a recovery: the generation, and which annotations were answered.
api::RecoveryStatus with_only_generation(const api::RecoveryStatus& status);
void enter(api::RecoveryStatus& status, api::RecoveryPhase phase, WallTime now);

/// A new survey, for which no earlier approval counts.
Record surveying(Record record, const Observation& seen);
/// It changed no data. The old servers start again where they were stopped.
Record ended(Record record, const Observation& seen, std::string message);
Record completed(Record record, const Observation& seen, std::string message);

/// The next generation's servers are the cluster from here on. An upgrade that was under way ends
/// with the old servers, and the new ones get a version that can open whatever it left.
Record with_next_generation(Record record, const Observation& seen);

}  // namespace baokeeper::operations::recovery
