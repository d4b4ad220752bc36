// What a person asked for, against what is under way: start, go another way, go back, try again.
// Pure. The table is that of docs/operations/rolling-upgrade.md.
#pragma once

#include "../record.hpp"
#include "../upgrade/observation.hpp"
#include "step.hpp"

#include "baokeeper/base/reason.hpp"

#include <optional>

namespace baokeeper::operations::upgrade {

inline constexpr Reason kRevertRefused = "RevertRefused";

/// What a server still runs, when the way back has closed after status.release went back.
/// REQUIRES: record.upgrade
std::optional<api::Release> release_that_overtook(const Record& record, const Observation& seen);

/// No upgrade under way: begin one, let go of a lock that is left over, or nothing.
Step decide_idle(const Record& record, const Observation& seen);
/// After a failure. REQUIRES: record.upgrade->failure
Step decide_failed(const Record& record, const Observation& seen);
/// Where spec asks for another target than the upgrade under way. Nothing: it does not.
std::optional<Step> decide_retarget(const Record& record, const Observation& seen);

/// Where an upgrade that leads back has lost its way back meanwhile: it stops, because with the
/// last server of the later version the last one that can lead would go.
std::optional<Step> decide_overtaken(const Record& record, const Observation& seen);

/// The retry that spec asks for and nobody has answered; as it is kept in status. "" for none.
std::string pending_retry(const Record& record, const Observation& seen);

/// Ends an upgrade that has changed no server, where spec now asks for what has to be rehearsed
/// first: another target, or another attempt. REQUIRES: record.upgrade
std::optional<Step> decide_rehearsal_first(const Record& record, const Observation& seen);

}  // namespace baokeeper::operations::upgrade
