// The phases of a rolling upgrade, a row each: the row is the documentation of the phase and its
// deadline. docs/operations/rolling-upgrade.md is rendered from the rows.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/reason.hpp"

#include <chrono>
#include <span>
#include <string_view>

namespace baokeeper::operations::upgrade {

/// What a passed deadline does.
enum class OnFailure {
  Stop,      // the upgrade fails with the reason of what it waited for
  Fallback,  // pods are replaced instead of changed in place
  GoOn,      // the phase was only a courtesy
};
/// Whether spec.version may be set back.
enum class Reversible { Always, WhileWayBackIsOpen };

struct PhaseRow {
  api::UpgradePhase phase;
  std::string_view sentence;
  std::chrono::seconds deadline;  // in Pods: of each pod, in Snapshot: of each attempt
  OnFailure on_failure;
  Reversible reversible;
  Reason reason;  // of the failure where nothing says it better
};

/// In the order of the upgrade; without Done, which nobody stays in.
std::span<const PhaseRow> phases();
const PhaseRow& row_of(api::UpgradePhase phase);

}  // namespace baokeeper::operations::upgrade
