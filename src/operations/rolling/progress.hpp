// The small changes that steps make to a record: entering a phase, beginning and ending a pod, a
// step-down, an attempt. Pure; used by next_status() alone.
#pragma once

#include "../record.hpp"
#include "../upgrade/observation.hpp"

#include <vector>

namespace baokeeper::operations::upgrade {

/// Adds `ordinal` where it is not there yet.
void add(std::vector<int>& list, int ordinal);

/// What is seen of leaders while it runs, and of the way back always. A way back that closed never
/// opens again.
void note_facts(api::UpgradeStatus& upgrade, const Observation& seen);

/// The clock of `phase` starts; in Pods that of the first pod too.
void enter(api::UpgradeStatus& upgrade, api::UpgradePhase phase, WallTime now);

/// Sets status.release, and raises the partition so that the new template reaches no pod yet.
/// REQUIRES: record.upgrade
void accept_release(Record& record, api::Release release);

/// The pod `ordinal` is let through; its clock starts.
void begin_pod(api::UpgradeStatus& upgrade, int ordinal, const Observation& seen);
void end_pod(api::UpgradeStatus& upgrade, WallTime now);

/// An attempt at the snapshot before the upgrade has begun or ended; a clock starts.
void set_snapshot(api::UpgradeStatus& upgrade, api::UpgradeSnapshot snapshot);

/// `sent`: it happened, or may have.
void end_step_down(api::UpgradeStatus& upgrade, bool sent, WallTime now);

/// A new attempt from the first phase, with what was reached kept. `midway`: servers may have
/// changed, so that the snapshot before stays the one to go back to.
void begin_attempt(api::UpgradeStatus& upgrade, const Observation& seen, bool midway);

/// An upgrade from what the record accepted to what spec asks for. REQUIRES: record.release
api::UpgradeStatus begun(const Record& record, const Observation& seen);

}  // namespace baokeeper::operations::upgrade
