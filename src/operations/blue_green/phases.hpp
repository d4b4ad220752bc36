// The phases of a blue-green upgrade, a row each: the row is the documentation of the phase and its
// deadline. docs/operations/blue-green.md is rendered from the rows.
#pragma once

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/base/reason.hpp"

#include <chrono>
#include <optional>
#include <span>
#include <string_view>

namespace baokeeper::operations::blue_green {

/// What a passed deadline does.
enum class OnFailure {
  GiveUp,      // nothing was touched: the upgrade ends, and the target is remembered
  TakeBack,    // Green is removed, after Raft is brought back to Blue where it was changed
  BreakGlass,  // automation stops, and a person is asked
  Report,      // a person is told, and the operator keeps trying
};
/// Whether the upgrade can be taken back in this phase.
enum class Reversible {
  Always,
  WhileWayBackIsOpen,
  UntilBlueLeaves,  // and while the way back is open: not once a Blue server is being removed
  IsTheWayBack,
};

struct PhaseRow {
  api::BlueGreenPhase phase;
  std::string_view sentence;
  std::string_view leaves_when;
  std::optional<api::MeshAction> job;  // its executor Job, where it needs one
  std::chrono::seconds deadline;
  std::chrono::seconds job_time;  // of each attempt
  OnFailure on_failure;
  Reversible reversible;
  Reason reason;  // of the failure where nothing says it better
};

/// In the order of api::BlueGreenPhase; without Idle, which nobody has to leave.
std::span<const PhaseRow> phases();

/// What messages call the run: "upgrade" or "replacement".
std::string_view run_name(const api::BlueGreenStatus& status);

/// Whether only replacements of volumes have this phase.
bool is_of_replacement(api::BlueGreenPhase phase);

/// REQUIRES: phase != Idle
const PhaseRow& row_of(api::BlueGreenPhase phase);

}  // namespace baokeeper::operations::blue_green
