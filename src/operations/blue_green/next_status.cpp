#include "next_status.hpp"

#include "../phased/progress.hpp"
#include "by_hand.hpp"
#include "decisions/decide_phases.hpp"
#include "decisions/decide_requests.hpp"
#include "decisions/snapshot_gate.hpp"
#include "mesh.hpp"
#include "progress.hpp"
#include "volumes/progress.hpp"

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;
using std::chrono::seconds;

/// Values that this step answers are kept as they were given.
void answer(Record& record, const Observation& seen, const Step& step) {
  const auto pending = pending_requests(record, seen);
  const auto take = [](std::string& handled, const std::string& value) {
    handled = value.empty() ? handled : value;
  };
  const bool all = step.kind == Step::Kind::Note && step.note == Note::AcknowledgeRequests;
  const bool back = step.kind == Step::Kind::Note && step.note == Note::RefuseRollback;
  const bool rolled = (step.kind == Step::Kind::TakeBack || step.kind == Step::Kind::GiveUp) &&
                      step.reason == "RollbackRequested";
  if (all || back || rolled) {
    take(record.handled.rollback, pending.rollback);
    take(record.handled.force_rollback, pending.force_rollback);
  }
  if (all || (step.kind == Step::Kind::Note && step.note == Note::ApprovePromotion)) {
    take(record.handled.promote, pending.promote);
  }
  const bool rolling =
      !seen.wish.blue_green && !(record.blue_green && is_active(*record.blue_green));
  if ((all && !rolling) || (step.kind == Step::Kind::Note && step.note == Note::Retry)) {
    take(record.handled.retry, pending.retry);
  }
}

void enter_break_glass(Record& record,
                       const Step& step,
                       const Outcome& outcome,
                       const Observation& seen) {
  if (outcome.nonce.empty()) {
    return;
  }
  api::BreakGlass glass;
  glass.active = true;
  glass.reason = step.reason;
  glass.message = step.message;
  glass.nonce = outcome.nonce;
  glass.entered_at = std::chrono::floor<seconds>(seen.now);
  for (std::string words : step.steps) {
    if (const auto at = words.find(kNonceMark); at != std::string::npos) {
      words.replace(at, kNonceMark.size(), outcome.nonce);
    }
    glass.steps.push_back(std::move(words));
  }
  // The value that spec still holds from an earlier time is not worth an answer.
  glass.refused_ack = seen.wish.ack;
  record.break_glass = std::move(glass);
}

void leave_break_glass(Record& record, const Observation& seen) {
  record.break_glass->active = false;
  record.break_glass->acknowledged_at = std::chrono::floor<seconds>(seen.now);
  if (record.blue_green && is_active(*record.blue_green)) {
    BlueGreenStatus& status = *record.blue_green;
    ++status.rollback_attempt;
    enter(status, *status.phase, seen.now);
  }
}

void retry(Record& record, const Observation& seen) {
  if (!record.blue_green) {
    return;
  }
  BlueGreenStatus& status = *record.blue_green;
  if (replaces_volumes(status)) {
    answer_request(*status.replacement, seen);
  } else {
    status.failed_target.reset();
  }
  if (!is_active(status)) {
    return;
  }
  status.failure.reset();
  if (status.hook && !(status.hook->succeeded == true)) {
    status.hook.reset();  // a person's word that it may run again
  }
  const auto synced = status.synced_since;
  enter(status, *status.phase, seen.now);
  status.synced_since = synced;
}

void after_act(Record& record, const Step& step, const Outcome& outcome, const Observation& seen) {
  const bool done = outcome.kind == Outcome::Kind::Done;
  BlueGreenStatus* status = record.blue_green ? &*record.blue_green : nullptr;
  const bool active = status != nullptr && is_active(*status);
  switch (step.act) {
    case Act::AcquireLock:
      if (!done || !outcome.lock) {
        return;
      }
      record.lock = outcome.lock;
      if (!active) {
        record.blue_green = step.replaces
                                ? begun_replacement(record, seen, outcome.lock->operation_id)
                                : begun(record, seen, outcome.lock->operation_id);
      } else {
        status->operation_id = outcome.lock->operation_id;
      }
      return;
    case Act::ReleaseLock:
      if (done) {
        release_upgrade_lock(record);
        if (active) {
          phased::wait_for(*status, "AwaitingPromotion", step.message, seen.now);
        }
      }
      return;
    case Act::CreateSnapshotJob:
      if (outcome.refused() && active) {
        end_snapshot(*status, "BackupJobRefused", outcome.message, seen);
      }
      return;
    case Act::DeleteSnapshotJob:
      if (done && active) {
        end_snapshot(*status, step.reason, step.message, seen);
      }
      return;
    case Act::CreateJob:
      if (outcome.refused() && active) {
        Step refused = step;
        refused.message = outcome.message;
        fail_job(*status, refused, seen);
      }
      return;
    case Act::DeleteJob:
      if (!done || !active) {
        return;
      }
      if (step.reason.empty()) {
        end_job(*status);
      } else {
        fail_job(*status, step, seen);
      }
      return;
    case Act::CreateHookJob:
      if (!active || !status->hook) {
        return;
      }
      if (done && !outcome.uid.empty()) {
        Step recorded = note(Note::RecordHook);
        recorded.uid = outcome.uid;
        write_hook(*status, recorded, seen);
      } else if (outcome.refused()) {
        write_hook(*status, note(Note::FinishHook), seen);
      }
      return;
    case Act::EnterBreakGlass:
      if (done) {
        enter_break_glass(record, step, outcome, seen);
      }
      return;
    case Act::LookAgain:
    case Act::MakeCommit:
    case Act::DeleteWorkload:
    case Act::DeleteVolumes:
    case Act::FillLog:
    case Act::DeleteClaim:
    case Act::DeletePod:
      return;
  }
}

void after_note(Record& record, const Step& step, const Observation& seen) {
  if (step.note == Note::AcknowledgeBreakGlass && record.break_glass) {
    leave_break_glass(record, seen);
    return;
  }
  if (step.note == Note::RefuseAck && record.break_glass) {
    record.break_glass->refused_ack = seen.wish.ack;
    return;
  }
  if (step.note == Note::Retry) {
    retry(record, seen);
    return;
  }
  if (step.note == Note::IgnoreRequest) {
    ignore_request(record, seen);
    return;
  }
  if (!record.blue_green) {
    return;
  }
  BlueGreenStatus& status = *record.blue_green;
  const WallTime now = std::chrono::floor<seconds>(seen.now);
  switch (step.note) {
    case Note::BeginSnapshot:
    case Note::FinishSnapshot:
    case Note::FailSnapshot:
      note_snapshot(status, step, seen);
      return;
    case Note::BeginJob:
      begin_job(status, step.action, seen.now);
      return;
    case Note::FinishJob:
      if (status.job == api::MeshAction::Measure && status.replacement && seen.job) {
        status.replacement->data_bytes = seen.job->data_bytes;
      }
      end_job(status);
      return;
    case Note::LogFilled:
      status.replacement->log_filled_at = now;
      status.replacement->data_bytes = 0;  // up to 2.6 the next snapshot drops the entries
      return;
    case Note::FailJob:
      fail_job(status, step, seen);
      return;
    case Note::Synced:
      status.synced_since = now;
      phased::stop_waiting(status);
      return;
    case Note::Unsynced:
      status.synced_since.reset();
      return;
    case Note::PrepareHook:
    case Note::CommitHook:
    case Note::RecordHook:
    case Note::FinishHook:
    case Note::LoseHook:
      write_hook(status, step, seen);
      return;
    case Note::Announce:
      status.announced_at = now;
      return;
    case Note::ApprovePromotion:
      status.promotion_approved_at = now;
      phased::stop_waiting(status);
      return;
    case Note::SwitchTraffic:
      status.traffic = step.side;
      status.traffic_since = now;
      phased::stop_waiting(status);
      return;
    case Note::BeginRemoval:
      status.removing = step.side;
      if (step.side == Side::Blue) {
        status.way_back = api::WayBack::Closed;
      }
      return;
    case Note::Pause:
      pause(status, seen.now);
      return;
    case Note::Resume:
      resume(status, seen.now);
      return;
    case Note::ForgetTarget:
      status.failed_target.reset();
      return;
    case Note::ForgetRetired:
      std::erase_if(status.retired,
                    [&](const auto& retired) { return retired.revision == step.revision; });
      return;
    case Note::Retry:
    case Note::IgnoreRequest:
    case Note::AcknowledgeRequests:
    case Note::RefuseRollback:
    case Note::AcknowledgeBreakGlass:
    case Note::RefuseAck:
      return;
  }
}

void take_back(BlueGreenStatus& status, const Step& step, const Observation& seen) {
  status.rollback_reason = step.reason;
  status.rollback_message = step.message;
  status.rollback_started_at = std::chrono::floor<seconds>(seen.now);
  status.failure.reset();
  enter(status, step.phase, seen.now);
}

void advance(BlueGreenStatus& status, const Step& step, const Observation& seen) {
  const bool overtaken =
      status.phase == BlueGreenPhase::RollingBack && step.phase == BlueGreenPhase::Promoting;
  if (overtaken) {
    status.rollback_reason.clear();
    status.rollback_message.clear();
    status.rollback_started_at.reset();
  }
  enter(status, step.phase, seen.now);
}

}  // namespace

Record next_status(const Record& record,
                   const Step& step,
                   const Outcome& outcome,
                   const Observation& seen) {
  Record next = record;
  if (next.blue_green) {
    note_facts(*next.blue_green, seen);
    if (!step.checks.empty()) {
      next.blue_green->checks = step.checks;
    }
  }
  answer(next, seen, step);
  const bool active = next.blue_green && is_active(*next.blue_green);
  switch (step.kind) {
    case Step::Kind::Idle:
      break;
    case Step::Kind::Act: {
      const Record before = next;
      after_act(next, step, outcome, seen);
      if (outcome.kind != Outcome::Kind::Done && next == before && active) {
        const std::string why =
            outcome.message.empty() ? std::string(to_string(step.act)) : outcome.message;
        phased::wait_for(
            *next.blue_green,
            step.reason.empty() ? Reason("NotDone") : step.reason,
            phased::retry_message(
                step.message.empty() ? std::string(to_string(step.act)) + "." : step.message, why),
            seen.now);
      }
      break;
    }
    case Step::Kind::Note:
      after_note(next, step, seen);
      break;
    case Step::Kind::Advance:
      advance(*next.blue_green, step, seen);
      break;
    case Step::Kind::Wait:
      if (active && !next.blue_green->failure) {
        phased::wait_for(*next.blue_green, step.reason, step.message, seen.now);
      }
      break;
    case Step::Kind::Fail:
      next.blue_green->failure =
          api::UpgradeFailure{step.reason, step.message, std::chrono::floor<seconds>(seen.now)};
      phased::stop_waiting(*next.blue_green);
      break;
    case Step::Kind::TakeBack:
      take_back(*next.blue_green, step, seen);
      break;
    case Step::Kind::GiveUp:
      replaces_volumes(*next.blue_green) ? end_replacement(next, step, seen)
                                         : give_up(next, step, seen);
      break;
    case Step::Kind::Done:
      replaces_volumes(*next.blue_green) ? end_replacement(next, step, seen) : finish(next, seen);
      break;
  }
  return next;
}

}  // namespace baokeeper::operations::blue_green
