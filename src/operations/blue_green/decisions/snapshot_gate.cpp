#include "snapshot_gate.hpp"

#include "../progress.hpp"
#include "decide_phases.hpp"

namespace baokeeper::operations::blue_green {
namespace {

/// Here an upgrade that gives up takes Green back.
Step step_of(SnapshotStep from, const Record& record, const Observation& seen) {
  return from.kind == SnapshotStep::Kind::GiveUp
             ? unwind(record, seen, std::move(from.reason), std::move(from.message))
             : operations::step_of<Step>(std::move(from));
}

SnapshotSight sight(const Observation& seen) {
  return upgrade::snapshot_sight(seen, seen.snapshot, seen.now);
}

}  // namespace

bool needs_snapshot(const Record& record, const Observation& seen) {
  const auto& snapshot = record.blue_green->snapshot;
  return seen.wish.snapshot_first && !(snapshot && snapshot->completed_at);
}

std::optional<Step> decide_snapshot_end(const Record& record, const Observation& seen) {
  auto step = operations::decide_snapshot_end(gate_of(*record.blue_green), sight(seen));
  return step ? std::optional(step_of(std::move(*step), record, seen)) : std::nullopt;
}

std::optional<Step> cancel_snapshot(const Record& record) {
  const auto step = operations::cancel_snapshot(gate_of(*record.blue_green));
  return step ? std::optional(act(Act::DeleteSnapshotJob, step->message)) : std::nullopt;
}

Step decide_snapshot(const Record& record, const Observation& seen) {
  if (!needs_snapshot(record, seen)) {
    return cancel_snapshot(record).value_or(advance(api::BlueGreenPhase::DeployingGreen));
  }
  return step_of(
      operations::decide_snapshot(gate_of(*record.blue_green), sight(seen)), record, seen);
}

void note_snapshot(api::BlueGreenStatus& status, const Step& step, const Observation& seen) {
  if (step.note == Note::FinishSnapshot) {
    status.snapshot = finished(*status.snapshot, *seen.snapshot->report, seen.now);
    return;
  }
  status.snapshot = step.note == Note::BeginSnapshot
                        ? operations::begun(*seen.next_snapshot, seen.now)
                        : failed_with(status.snapshot, step.reason, step.message, seen.now);
  status.paused = std::chrono::seconds(0);
}

void end_snapshot(api::BlueGreenStatus& status,
                  const Reason& reason,
                  const std::string& message,
                  const Observation& seen) {
  if (!reason.empty()) {
    status.snapshot = failed_with(status.snapshot, reason, message, seen.now);
    status.paused = std::chrono::seconds(0);
  } else if (status.snapshot) {
    status.snapshot->job.clear();
  }
}

}  // namespace baokeeper::operations::blue_green
