// An upgrade that cannot go on: how far it can be taken back, and who is asked where it cannot.
#include "../by_hand.hpp"
#include "decide_phases.hpp"
#include "snapshot_gate.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;

Step take_back(BlueGreenPhase to, Reason reason, std::string message) {
  Step step;
  step.kind = Step::Kind::TakeBack;
  step.phase = to;
  step.reason = std::move(reason);
  step.message = std::move(message);
  return step;
}

Step break_glass(const Record& record,
                 const Observation& seen,
                 Reason reason,
                 std::string message) {
  Step step = act(Act::EnterBreakGlass, std::move(message));
  step.reason = std::move(reason);
  step.steps = human_steps(record, seen);
  return step;
}

/// A Job that is under way ends before anything else begins.
std::optional<Step> clear_away(const BlueGreenStatus& status) {
  if (!status.job) {
    return std::nullopt;
  }
  return act(Act::DeleteJob,
             fmt::format("The {} does not go on, so its Job {} is stopped first.",
                         run_name(status),
                         api::to_string(*status.job)));
}

}  // namespace

bool is_early(const BlueGreenStatus& status, const Observation& seen) {
  return status.phase <= BlueGreenPhase::Syncing && !Mesh(status, seen).any_voter(Side::Green);
}

Step unwind(const Record& record, const Observation& seen, Reason reason, std::string message) {
  const BlueGreenStatus& status = *record.blue_green;
  const auto phase = *status.phase;
  if (const auto first = clear_away(status)) {
    return *first;
  }
  if (phase <= BlueGreenPhase::Snapshot) {
    if (const auto first = cancel_snapshot(record)) {
      return *first;
    }
    Step step;
    step.kind = Step::Kind::GiveUp;
    step.reason = std::move(reason);
    step.message = std::move(message);
    return step;
  }
  if (row_of(phase).on_failure == OnFailure::Report) {
    return fail(std::move(reason), std::move(message));
  }
  if (phase == BlueGreenPhase::RollingBack || phase == BlueGreenPhase::RollbackCleanup) {
    return break_glass(record, seen, row_of(phase).reason, std::move(message));
  }
  if (is_early(status, seen)) {
    return take_back(BlueGreenPhase::RollbackCleanup, std::move(reason), std::move(message));
  }
  if (is_closed(status, seen)) {
    return fail(std::move(reason), std::move(message));
  }
  return take_back(BlueGreenPhase::RollingBack, std::move(reason), std::move(message));
}

Step cancel(const Record& record, const Observation& seen, Reason reason, std::string message) {
  return record.blue_green->phase == BlueGreenPhase::Rejoining
             ? take_back(BlueGreenPhase::RollingBack, std::move(reason), std::move(message))
             : unwind(record, seen, std::move(reason), std::move(message));
}

Step unwind_if(bool allowed,
               const Record& record,
               const Observation& seen,
               Reason reason,
               std::string message) {
  if (allowed || row_of(*record.blue_green->phase).on_failure == OnFailure::Report) {
    return unwind(record, seen, std::move(reason), std::move(message));
  }
  if (const auto first = clear_away(*record.blue_green)) {
    return *first;
  }
  return fail(std::move(reason), message + " autoRollback is off.");
}

}  // namespace baokeeper::operations::blue_green
