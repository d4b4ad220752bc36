// The snapshot before an upgrade (../snapshot/gate.hpp), in the steps of a blue-green one. Pure.
// REQUIRES of every function here: record.blue_green is active.
#pragma once

#include "../../record.hpp"
#include "../observation.hpp"
#include "../step.hpp"

#include "baokeeper/base/reason.hpp"

#include <optional>

namespace baokeeper::operations::blue_green {

bool needs_snapshot(const Record& record, const Observation& seen);
/// The snapshot Job that was under way has ended: what it came to. Nothing: none has.
std::optional<Step> decide_snapshot_end(const Record& record, const Observation& seen);
/// The end of a snapshot Job that is under way and that nobody wants. Nothing: none is.
std::optional<Step> cancel_snapshot(const Record& record);

/// What `note` makes of status.snapshot. REQUIRES: one of the three notes on snapshots
void note_snapshot(api::BlueGreenStatus& status, const Step& step, const Observation& seen);
/// The attempt under way has failed, or is not wanted any more where `reason` is empty.
void end_snapshot(api::BlueGreenStatus& status,
                  const Reason& reason,
                  const std::string& message,
                  const Observation& seen);

}  // namespace baokeeper::operations::blue_green
