// What is checked before anything is made: the checks of a rolling upgrade, on Blue, and those that
// only two sets of servers need. Pure. A check that could not run has not passed.
#pragma once

#include "../../record.hpp"
#include "../../upgrade/preflight.hpp"
#include "../observation.hpp"

#include "baokeeper/base/reason.hpp"

#include <span>
#include <string_view>

namespace baokeeper::operations::blue_green {

struct CheckRow {
  std::string_view name;
  std::string_view sentence;
  Reason reason;     // of the failure
  bool transient;    // waited for until the deadline of the phase
  bool overridable;  // spec.upgrade.skipChecks may name it
  phased::Finding (*check)(const Record&, const Observation&);
};

/// Those beside upgrade::checks().
std::span<const CheckRow> checks();

/// All those of a replacement of volumes, which may be the cure for what an upgrade refuses.
std::span<const CheckRow> replacement_checks();

/// REQUIRES: record.blue_green is active
phased::PreflightResult preflight(const Record& record, const Observation& seen);

}  // namespace baokeeper::operations::blue_green
