// The phases of a move, a row each: the row is the documentation of the phase, and how long it
// should take. docs/operations/move-in.md is rendered from the rows.
#pragma once

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/base/reason.hpp"

#include <chrono>
#include <span>
#include <string_view>

namespace baokeeper::operations::move_in {

struct PhaseRow {
  api::BlueGreenPhase phase;
  std::string_view sentence;
  std::string_view leaves_when;
  std::chrono::seconds deadline;  // passed, the conditions say why; the move goes on when it can
  std::string_view way_back;
  Reason reason;  // of a wait where nothing says it better
};

/// In their order, without Idle.
std::span<const PhaseRow> phases();
/// REQUIRES: phase has a row
const PhaseRow& row_of(api::BlueGreenPhase phase);

}  // namespace baokeeper::operations::move_in
