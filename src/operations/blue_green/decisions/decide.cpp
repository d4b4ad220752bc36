#include "decide.hpp"

#include "../../phased/deadline.hpp"
#include "../../phased/pause.hpp"
#include "../volumes/decide.hpp"
#include "decide_phases.hpp"
#include "decide_requests.hpp"
#include "snapshot_gate.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;

Step decide_phase(const Record& record, const Observation& seen) {
  switch (*record.blue_green->phase) {
    case BlueGreenPhase::Idle:
      return idle();
    case BlueGreenPhase::Preflight:
      return decide_preflight(record, seen);
    case BlueGreenPhase::Measuring:
      return decide_measuring(record, seen);
    case BlueGreenPhase::Snapshot:
      return decide_snapshot(record, seen);
    case BlueGreenPhase::DeployingGreen:
      return decide_deploying(record, seen);
    case BlueGreenPhase::JoiningMesh:
      return decide_joining(record, seen);
    case BlueGreenPhase::Syncing:
      return decide_syncing(record, seen);
    case BlueGreenPhase::Promoting:
      return decide_promoting(record, seen);
    case BlueGreenPhase::DemotingBlue:
      return decide_demoting(record, seen);
    case BlueGreenPhase::Cleanup:
      return decide_cleanup(record, seen);
    case BlueGreenPhase::RollingBack:
    case BlueGreenPhase::DemotingGreen:
      return decide_rolling_back(record, seen);
    case BlueGreenPhase::RollbackCleanup:
    case BlueGreenPhase::RemovingGreen:
      return decide_rollback_cleanup(record, seen);
    case BlueGreenPhase::Rejoining:
      return decide_rejoining(record, seen);
  }
  return idle();
}

/// What the deadline of the phase counts from: the last thing in it that a person decided.
WallTime began_at(const BlueGreenStatus& status) {
  WallTime began = status.phase_started_at;
  if (status.phase == BlueGreenPhase::Syncing && status.promotion_approved_at) {
    began = std::max(began, *status.promotion_approved_at);
  }
  if (status.phase == BlueGreenPhase::Snapshot && status.snapshot) {
    began = phased::snapshot_timeout_start(status, *status.snapshot);
  }
  return began;
}

std::chrono::seconds deadline_of(const BlueGreenStatus& status, const Wish& wish) {
  const auto& row = row_of(*status.phase);
  return row.phase == BlueGreenPhase::Syncing ? row.deadline + wish.min_sync : row.deadline;
}

/// `step`, unless the time of the phase has passed.
Step unwind_if_overdue(Step step, const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const bool waits_for_person = step.reason == "AwaitingPromotion";
  // Unwinding first stops the Job, so a new attempt would put it off for ever.
  const bool acts = step.kind == Step::Kind::Act ||
                    (step.kind == Step::Kind::Note && step.note == Note::BeginJob);
  if ((step.kind != Step::Kind::Wait && !acts) || waits_for_person) {
    return step;
  }
  const PhaseRow& row = row_of(*status.phase);
  const phased::Deadline deadline{.start = began_at(status),
                                  .timeout = deadline_of(status, seen.wish),
                                  .grace = phased::Grace{.watching_since = seen.watching_since,
                                                         .cache_refreshed_at = seen.looked_again,
                                                         .action_pending = acts}};
  const auto state = phased::check_deadline(status, deadline, seen.now);
  if (state == phased::DeadlineState::NotReached) {
    if (step.kind == Step::Kind::Wait) {
      step.until = phased::requeue_at(status, deadline, step.until);
    }
    return step;
  }
  const bool back = row.on_failure == OnFailure::BreakGlass;
  if (status.failure) {
    return step;
  }
  if (state == phased::DeadlineState::RefreshCache) {
    return act(Act::LookAgain, step.message);
  }
  const std::string what = step.message.empty() ? std::string(row.sentence) : step.message;
  const Reason reason = step.reason.empty() || back ? row.reason : step.reason;
  return unwind_if(back || seen.wish.back_on_job_failure || row.on_failure == OnFailure::GiveUp,
                   record,
                   seen,
                   reason,
                   phased::timeout_message(deadline, what));
}

/// The lock, where it is not ours: nothing is done without it, and everything can stand as it is.
Step decide_lock(const Record& record, const Observation& seen) {
  const auto claim = claim_of(record, seen);
  const auto decision = lock::acquire(record.lock, claim, seen.lock_holder, seen.now);
  return decision.kind == lock::Decision::Kind::Write
             ? act(Act::AcquireLock, claim.message)
             : wait("OperationLockBlocked", decision.held->message);
}

/// A person has said something that it has to act on.
bool is_wanted(const Record& record, const Observation& seen) {
  const auto& green = record.blue_green->green;
  return pending_requests(record, seen) != api::HandledRequests{} ||
         seen.wish.version != green.version || seen.wish.image != green.image;
}

Step decide_active(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  if (!status.phase) {
    return wait("PhaseUnknown",
                "This operator does not know the phase in status.blueGreen.phase, so it changes "
                "nothing. A newer operator may have written it.");
  }
  if (record.break_glass && record.break_glass->active) {
    return decide_break_glass(record, seen);
  }
  if (const auto step = decide_snapshot_end(record, seen)) {
    return *step;
  }
  if (auto step = phased::decide_pause<Step>(status, seen.wish.paused, seen.spec_problem)) {
    return *step;
  }
  const bool mine = lock::is_mine(record.lock, claim_of(record, seen));
  const Mesh mesh(status, seen);
  const bool settled = mine ? mesh.votes_exactly(Side::Blue) : !mesh.any_vote_due(Side::Green);
  if (is_holding(status, seen) && !is_wanted(record, seen) && settled) {
    return mine ? act(Act::ReleaseLock, awaiting_promotion(status).message)
                : awaiting_promotion(status);
  }
  if (!mine) {
    return decide_lock(record, seen);
  }
  if (const auto step = decide_requests(record, seen)) {
    return *step;
  }
  if (const auto step = replaces_volumes(status) ? decide_changed_wish(record, seen)
                                                 : decide_drift(record, seen)) {
    return *step;
  }
  // Where there is only one direction left it goes on as soon as it can, whoever was told.
  const bool stands = status.failure && !(is_closed(status, seen) && !is_early(status, seen)) &&
                      row_of(*status.phase).on_failure != OnFailure::Report;
  if (const auto back = stands ? std::nullopt : decide_green_cannot_lead(record, seen)) {
    return *back;
  }
  const Step step =
      stands
          ? Step{}
          : unwind_if_overdue(
                status.job ? decide_job(record, seen) : decide_phase(record, seen), record, seen);
  const bool nothing = step.kind == Step::Kind::Idle || step.kind == Step::Kind::Wait ||
                       step.kind == Step::Kind::Fail;
  if (status.failure && nothing) {
    return wait(
        status.failure->reason,
        fmt::format("The {} stands: {}", run_name(status), as_sentence(status.failure->message)));
  }
  return step;
}

}  // namespace

Step awaiting_promotion(const BlueGreenStatus& status) {
  return wait("AwaitingPromotion",
              fmt::format("The servers of {} have all data. Set spec.upgrade.requests.promote to a "
                          "new value to go on, or requests.rollback to remove them.",
                          status.green.version));
}

bool is_holding(const BlueGreenStatus& status, const Observation& seen) {
  return status.phase == BlueGreenPhase::Syncing && status.manual_promotion &&
         !status.promotion_approved_at && !status.failure && !status.paused_at &&
         status.synced_since &&
         counted_time(status, *status.synced_since, seen.now) >= seen.wish.min_sync &&
         hook_passed(status, seen.wish);
}

Step decide(const Record& record, const Observation& seen) {
  if (seen.deleting) {
    return idle();
  }
  const bool active =
      record.blue_green && (!record.blue_green->phase || is_active(*record.blue_green));
  return active ? decide_active(record, seen) : decide_idle(record, seen);
}

lock::Claim claim_of(const Record& record, const Observation& seen) {
  const bool begun = record.blue_green && is_active(*record.blue_green);
  std::string id = begun ? record.blue_green->operation_id : std::string();
  if (id.empty()) {
    id = "bg-v2-" + sha256_hex(fmt::format("{}|{}|{}|{}",
                                           seen.cluster_uid,
                                           seen.wish.version,
                                           seen.wish.image,
                                           format_rfc3339(seen.now)))
                        .substr(0, 8);
  }
  const bool replaces =
      begun ? replaces_volumes(*record.blue_green) : is_replacement_due(record, seen);
  return {std::string(api::kUpgradeOperation),
          std::string(api::kUpgradeHolder),
          std::move(id),
          replaces ? std::string("Replacement of volumes.")
                   : fmt::format("Blue-green upgrade to {}.",
                                 begun ? record.blue_green->green.version : seen.wish.version)};
}

}  // namespace baokeeper::operations::blue_green
