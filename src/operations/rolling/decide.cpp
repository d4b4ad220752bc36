#include "decide.hpp"

#include "../phased/deadline.hpp"
#include "../phased/pause.hpp"
#include "decide_phases.hpp"
#include "decide_requests.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::upgrade {
namespace {

using api::UpgradePhase;

Step decide_phase(UpgradePhase phase, const Record& record, const Observation& seen) {
  switch (phase) {
    case UpgradePhase::Preflight:
      return decide_preflight(record, seen);
    case UpgradePhase::Snapshot:
      return decide_snapshot(record, seen);
    case UpgradePhase::PullImage:
      return decide_pull_image(record, seen);
    case UpgradePhase::PlaceLeader:
      return decide_place_leader(record, seen);
    case UpgradePhase::AcceptTemplate:
      return decide_accept_template(record, seen);
    case UpgradePhase::Pods:
      return decide_pods(record, seen);
    case UpgradePhase::Converge:
    case UpgradePhase::Done:
      return decide_converge(record, seen);
  }
  return idle();
}

/// What the deadline of `phase` counts from.
WallTime began_at(const api::UpgradeStatus& upgrade, UpgradePhase phase) {
  if (phase == UpgradePhase::Pods) {
    return upgrade.pod_started_at.value_or(upgrade.phase_started_at);
  }
  if (phase == UpgradePhase::Snapshot && upgrade.snapshot) {
    return phased::snapshot_timeout_start(upgrade, *upgrade.snapshot);
  }
  return upgrade.phase_started_at;
}

/// What the message of a timeout says about the wait or the action `step`.
std::string unfinished_work(const Step& step, const PhaseRow& row, const Observation& seen) {
  if (step.kind == Step::Kind::Wait) {
    return step.message;
  }
  if (seen.failed_action && seen.failed_action->key == action_key(step)) {
    return told(step, seen.failed_action->error);
  }
  return step.message.empty() ? std::string(row.sentence) : step.message;
}

/// `step`, unless the time of the phase has passed.
Step end_phase_if_overdue(Step step,
                          const PhaseRow& row,
                          const Record& record,
                          const Observation& seen) {
  if (step.kind != Step::Kind::Wait && step.kind != Step::Kind::Act) {
    return step;
  }
  const api::UpgradeStatus& upgrade = *record.upgrade;
  const phased::Deadline deadline{
      .start = began_at(upgrade, row.phase),
      .timeout = row.deadline,
      .grace = phased::Grace{.watching_since = seen.watching_since,
                             .cache_refreshed_at = seen.looked_again,
                             .action_pending = step.kind == Step::Kind::Act}};
  const auto state = phased::check_deadline(upgrade, deadline, seen.now);
  if (state == phased::DeadlineState::NotReached) {
    if (step.kind == Step::Kind::Wait) {
      step.until = phased::requeue_at(upgrade, deadline, step.until);
    }
    return step;
  }
  if (state == phased::DeadlineState::RefreshCache) {
    return act(Act::LookAgain, step.message);
  }
  std::string message = phased::timeout_message(deadline, unfinished_work(step, row, seen));
  if (row.on_failure == OnFailure::GoOn) {
    Step next = advance_from(row.phase, record, seen);
    next.announce = std::move(message);
    return next;
  }
  if (row.on_failure == OnFailure::Fallback) {
    return note(Note::FallBack, -1, std::move(message));
  }
  return stop(record, seen, step.reason.empty() ? row.reason : step.reason, std::move(message));
}

/// The lock of an upgrade that is under way, where it is not ours.
Step decide_lock(const Record& record, const Observation& seen) {
  const auto claim = claim_of(record, seen);
  const auto decision = lock::acquire(record.lock, claim, seen.lock_holder, seen.now);
  if (decision.kind == lock::Decision::Kind::Write) {
    return act(Act::AcquireLock, claim.message);
  }
  const std::string& message = decision.held->message;
  // Before the pre-flight is over nothing was touched, so that waiting costs nothing.
  const auto phase = record.upgrade->phase.value_or(UpgradePhase::Preflight);
  return phase == UpgradePhase::Preflight ? wait("OperationLockBlocked", message)
                                          : fail("OperationLockLost", message);
}

}  // namespace

Step decide(const Record& record, const Observation& seen) {
  if (seen.deleting) {
    return idle();
  }
  const bool blue_green =
      record.blue_green && (!record.blue_green->phase || api::is_active(*record.blue_green));
  if (!record.upgrade && (blue_green || !seen.wish.rolling)) {
    return idle();  // the lock, and requests, are those of the other strategy
  }
  if (!record.upgrade) {
    return decide_idle(record, seen);
  }
  const api::UpgradeStatus& upgrade = *record.upgrade;
  if (const auto step = decide_snapshot_end(record, seen)) {
    return *step;
  }
  if (const auto step = decide_rehearsal_first(record, seen)) {
    return *step;
  }
  if (upgrade.failure) {
    return decide_failed(record, seen);
  }
  if (auto step = phased::decide_pause<Step>(upgrade, seen.wish.paused, seen.spec_problem)) {
    return *step;
  }
  if (seen.held_by_person) {
    return wait("BreakGlassRequired", "The operator stopped and waits for spec.breakGlassAck.");
  }
  if (!lock::is_mine(record.lock, claim_of(record, seen))) {
    return decide_lock(record, seen);
  }
  if (!upgrade.step_down_pod.empty()) {
    return through_gate(decide_step_down(record, seen), record, seen);
  }
  if (auto step = decide_retarget(record, seen)) {
    return *step;
  }
  if (auto step = decide_overtaken(record, seen)) {
    return *step;
  }
  if (!pending_retry(record, seen).empty()) {
    return note(Note::AcknowledgeRetry, -1, "There is no failed upgrade to try again.");
  }
  const auto phase = upgrade.phase.value_or(UpgradePhase::Preflight);
  Step step = through_gate(decide_phase(phase, record, seen), record, seen);
  return end_phase_if_overdue(std::move(step), row_of(phase), record, seen);
}

lock::Claim claim_of(const Record& record, const Observation& seen) {
  const bool begun = record.upgrade && !record.upgrade->operation_id.empty();
  return {std::string(api::kUpgradeOperation),
          std::string(api::kUpgradeHolder),
          begun ? record.upgrade->operation_id : new_operation_id(seen),
          fmt::format("Upgrade to {}.",
                      record.upgrade ? record.upgrade->target_version : seen.wish.version)};
}

std::string new_operation_id(const Observation& seen, std::string_view before) {
  return sha256_hex(fmt::format("{}|{}|{}|{}|{}",
                                before,
                                seen.cluster_uid,
                                seen.wish.version,
                                seen.wish.image,
                                format_rfc3339(seen.now)))
      .substr(0, 8);
}

}  // namespace baokeeper::operations::upgrade
