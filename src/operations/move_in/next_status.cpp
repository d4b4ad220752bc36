#include "next_status.hpp"

#include "../phased/progress.hpp"
#include "../requests.hpp"
#include "decide.hpp"
#include "decide_joining.hpp"
#include "phases.hpp"

namespace baokeeper::operations::move_in {
namespace {

using api::BlueGreenPhase;
using api::MoveInStatus;
using std::chrono::seconds;

WallTime whole(WallTime time) { return std::chrono::floor<seconds>(time); }

void enter(MoveInStatus& status, BlueGreenPhase phase, WallTime now) {
  status.phase = phase;
  phased::start_phase(status, now);
  status.synced_since.reset();
  status.failure.reset();
}

MoveInStatus begun(const std::string& operation, WallTime now) {
  MoveInStatus status;
  status.operation_id = operation;
  status.started_at = whole(now);
  enter(status, BlueGreenPhase::Preflight, now);
  return status;
}

void release_lock(Record& record) {
  if (record.lock && record.lock->holder == api::kMoveHolder) {
    record.lock.reset();
  }
}

/// Values that this step answers are kept as they were given.
void answer(Record& record, const Observation& seen, const Step& step) {
  const auto pending = pending_requests(seen.wish.requests, record.handled);
  const auto take = [](std::string& handled, const std::string& value) {
    handled = value.empty() ? handled : value;
  };
  const bool notes = step.kind == Step::Kind::Note;
  const bool all = notes && step.note == Note::AcknowledgeRequests;
  const bool back = (notes && step.note == Note::RefuseRollback) ||
                    step.kind == Step::Kind::TakeBack || step.kind == Step::Kind::GiveUp;
  if (all || back) {
    take(record.handled.rollback, pending.rollback);
    take(record.handled.force_rollback, pending.force_rollback);
  }
  const bool promotes =
      notes && (step.note == Note::ApprovePromotion || step.note == Note::ApproveRelease);
  if (all || promotes) {
    take(record.handled.promote, pending.promote);
  }
  const bool begins = notes && step.note == Note::Begin;
  if (all || begins) {
    take(record.handled.retry, pending.retry);
  }
}

void note_leader(MoveInStatus& status, const Observation& seen) {
  if (seen.raft && status.leader != seen.raft->read_from) {
    status.elections += status.leader.empty() ? 0 : 1;
    status.leader = seen.raft->read_from;
  }
  if (data_has_our_seal(status, seen)) {
    status.way_back = api::WayBack::Closed;
  }
}

void after_act(Record& record, const Step& step, const Outcome& outcome, const Observation& seen) {
  const bool active = record.move_in && api::is_active(*record.move_in);
  if (step.act == Act::AcquireLock) {
    if (outcome.done() && outcome.lock) {
      record.lock = outcome.lock;
    }
    return;
  }
  if (!active) {
    return;
  }
  if (step.act == Act::ReleaseLock) {
    release_lock(record);
    phased::wait_for(*record.move_in, "AwaitingRelease", step.message, seen.now);
  } else if (!outcome.done()) {
    const std::string words =
        step.message.empty() ? std::string("A commit is made.") : step.message;
    phased::wait_for(*record.move_in,
                     row_of(record.move_in->phase).reason,
                     phased::retry_message(words, outcome.message),
                     seen.now);
  }
}

void after_note(Record& record, const Step& step, const Observation& seen) {
  if (step.note == Note::Begin) {
    record.move_in = begun(claim_of({}, seen).operation_id, seen.now);
    return;
  }
  if (!record.move_in) {
    return;
  }
  MoveInStatus& status = *record.move_in;
  const WallTime now = whole(seen.now);
  switch (step.note) {
    case Note::Pause:
      api::pause(status, seen.now);
      return;
    case Note::Resume:
      api::resume(status, seen.now);
      return;
    case Note::Synced:
      status.synced_since = now;
      phased::stop_waiting(status);
      return;
    case Note::Unsynced:
      status.synced_since.reset();
      return;
    case Note::ApprovePromotion:
      status.promotion_approved_at = now;
      phased::stop_waiting(status);
      return;
    case Note::HandOver:
      status.leading_since = now;
      status.failure.reset();
      phased::stop_waiting(status);
      return;
    case Note::TakeLeadBack:
      status.leading_since.reset();
      return;
    case Note::ApproveRelease:
      status.release_approved_at = now;
      phased::stop_waiting(status);
      return;
    case Note::BeginRemoval:
      status.removing = true;
      return;
    case Note::Overdue:
      status.failure = api::UpgradeFailure{step.reason, step.message, now};
      phased::wait_for(status, step.reason, step.message, seen.now);
      return;
    case Note::UseOwnSeal:
      status.own_seal_since = now;
      phased::stop_waiting(status);
      return;
    case Note::Begin:
    case Note::AcknowledgeRequests:
    case Note::RefuseRollback:
      return;
  }
}

/// Nothing of ours is left, or nothing was there yet.
void give_up(Record& record, const Step& step, const Observation& seen) {
  const MoveInStatus before = *record.move_in;
  MoveInStatus rest;
  rest.operation_id = before.operation_id;
  rest.started_at = before.started_at;
  rest.checks = before.checks;
  rest.failure = api::UpgradeFailure{step.reason, step.message, whole(seen.now)};
  record.move_in = std::move(rest);
  release_lock(record);
}

void finish(Record& record, const Observation& seen) {
  MoveInStatus& status = *record.move_in;
  enter(status, BlueGreenPhase::Idle, seen.now);
  status.completed_at = whole(seen.now);
  status.phase_started_at = {};
  status.checks.clear();
  record.current_version = status.version;
  release_lock(record);
}

}  // namespace

Record next_status(const Record& record,
                   const Step& step,
                   const Outcome& outcome,
                   const Observation& seen) {
  Record next = record;
  const bool active = next.move_in && api::is_active(*next.move_in);
  if (active) {
    note_leader(*next.move_in, seen);
    auto& failure = next.move_in->failure;
    if (failure && (waits_for_person(step) || (seen.from && failure->reason == kMoveFromRemoved))) {
      failure.reset();
    }
    if (!step.checks.empty()) {
      next.move_in->checks = step.checks;
    }
  }
  if (step.kind != Step::Kind::Act || outcome.done()) {
    answer(next, seen, step);
  }
  switch (step.kind) {
    case Step::Kind::Idle:
      break;
    case Step::Kind::Act:
      after_act(next, step, outcome, seen);
      break;
    case Step::Kind::Note:
      after_note(next, step, seen);
      break;
    case Step::Kind::Advance:
      if (!step.old_servers.empty()) {
        next.move_in->old_servers = step.old_servers;
        next.move_in->seal = step.seal;
        next.move_in->version = step.version;
      }
      if (step.phase == BlueGreenPhase::Cleanup) {
        next.move_in->way_back = api::WayBack::Closed;
      }
      enter(*next.move_in, step.phase, seen.now);
      break;
    case Step::Kind::Wait:
      if (active) {
        phased::wait_for(*next.move_in, step.reason, step.message, seen.now);
      }
      break;
    case Step::Kind::TakeBack:
      enter(*next.move_in, step.phase, seen.now);
      next.move_in->leading_since.reset();
      next.move_in->promotion_approved_at.reset();
      break;
    case Step::Kind::GiveUp:
      give_up(next, step, seen);
      break;
    case Step::Kind::Done:
      finish(next, seen);
      break;
  }
  return next;
}

}  // namespace baokeeper::operations::move_in
