#include "next_status.hpp"

#include "check/decide.hpp"
#include "decide.hpp"

#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/api/backup/store.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::backup {
namespace {

using StepKind = Step::Kind;

WallTime whole_seconds(WallTime time) { return std::chrono::floor<std::chrono::seconds>(time); }

void block(api::BackupStatus& backup, Reason reason, std::string message, WallTime now) {
  const bool same = backup.blocked && backup.blocked->reason == reason;
  backup.blocked = api::BlockedBackup{
      std::move(reason), std::move(message), same ? backup.blocked->since : whole_seconds(now)};
}

void begin(Record& next, const Step& step, const Outcome& outcome, WallTime now) {
  auto& backup = next.backup;
  next.lock = outcome.lock;
  backup.active = step.active;
  backup.blocked.reset();
  backup.schedule_hash = step.hash;
  backup.next_scheduled = step.window;
  backup.last_attempt = whole_seconds(now);
  backup.last_attempt_scheduled = step.scheduled;
  if (auto& check = backup.store_check) {
    check->wants_backup = false;
    // A backup begins only with its Secret in order, and has read that more recently.
    if (api::lacks_credentials({check->reason, {}, {}})) {
      check->reason.clear();
      check->message.clear();
    }
  }
  if (!step.trigger.empty()) {
    backup.last_handled_manual_trigger = step.trigger;
  }
}

/// The lock and the work end in one write: neither is ever left without the other.
void end(Record& next) {
  if (next.lock && lock::is_mine(next.lock, claim_of(*next.backup.active))) {
    next.lock.reset();
  }
  next.backup.active.reset();
}

/// What a good backup proves of the store that spec names now.
void note_store(api::BackupStatus& backup,
                const api::ActiveBackup& active,
                const job::SnapshotReport& report,
                const kube::Object& target) {
  auto& check = backup.store_check;
  if (!active.target.empty() && !api::is_same_store(active.target, target)) {
    if (check) {
      check->wants_backup = true;
    }
    return;
  }
  store_check::note_survey(backup, report);
  if (check && check->job.empty() && active.target == target &&
      check->started_at <= active.started_at) {
    check->wants_backup = false;
    check->failures = 0;
    check->reason.clear();
    check->message.clear();
  }
}

void succeed(Record& next, const job::SnapshotReport& report, const Observation& seen) {
  auto& backup = next.backup;
  const WallTime now = seen.now;
  const api::ActiveBackup active = backup.active.value_or(api::ActiveBackup{});
  end(next);
  if (seen.spec) {
    note_store(backup, active, report, seen.target);
  }
  // A clock that was set back must not make it look as if the last attempt had no success.
  backup.last_backup = std::max(whole_seconds(now), backup.last_attempt.value_or(WallTime{}));
  backup.last_backup_name = report.key;
  backup.retention_problem = report.retention_problem;
  backup.last_backup_size = static_cast<std::int64_t>(report.size);
  backup.last_backup_duration =
      fmt::format("{:.3f}s", std::chrono::duration<double>(report.duration).count());
  backup.latest_snapshot = api::LatestSnapshot{report.cluster_id,
                                               report.version,
                                               static_cast<std::int64_t>(report.size),
                                               report.digest,
                                               report.seal_key_id,
                                               active.target.empty() ? seen.target : active.target};
  ++backup.successful_backups;
  backup.consecutive_failures = 0;
  backup.last_failure_reason.clear();
  backup.last_failure_message.clear();
  backup.last_failure.reset();
}

void fail(Record& next, Reason reason, std::string message, WallTime now) {
  auto& backup = next.backup;
  end(next);
  ++backup.consecutive_failures;
  backup.last_failure_reason = reason.text();
  backup.last_failure_message = std::move(message);
  backup.last_failure = whole_seconds(now);
}

void act(Record& next, const Step& step, const Outcome& outcome, WallTime now) {
  const bool done = outcome.kind == Outcome::Kind::Done;
  const bool refused = outcome.refused();
  switch (step.act) {
    case Act::Begin:
      if (done) {
        begin(next, step, outcome, now);
      } else if (refused) {
        block(next.backup, "OperationLockBlocked", outcome.message, now);
      }
      break;
    case Act::CreateJob:
      if (refused) {
        fail(next, "BackupJobRefused", outcome.message, now);
      }
      break;
    case Act::DeleteJob:
      if (done) {
        fail(next, step.reason, step.message, now);
      }
      break;
  }
}

}  // namespace

Record next_status(const Record& record,
                   const Step& step,
                   const Outcome& outcome,
                   const Observation& seen) {
  Record next = record;
  switch (step.kind) {
    case StepKind::Idle:
      break;
    case StepKind::Wait:
      if (auto& active = next.backup.active) {
        active->waiting_reason = step.stuck ? step.reason : Reason();
        active->waiting_for = step.stuck ? step.message : "";
      }
      break;
    case StepKind::Unblock:
      next.backup.blocked.reset();
      break;
    case StepKind::Blocked:
      block(next.backup, step.reason, step.message, seen.now);
      break;
    case StepKind::Schedule:
      next.backup.next_scheduled = step.window;
      next.backup.schedule_hash = step.hash;
      next.backup.blocked.reset();
      break;
    case StepKind::Act:
      act(next, step, outcome, seen.now);
      break;
    case StepKind::Retarget:
      next.backup.active->target = seen.target;
      break;
    case StepKind::Succeed:
      succeed(next, *seen.snapshot.report, seen);
      break;
    case StepKind::Fail:
      fail(next, step.reason, step.message, seen.now);
      break;
    case StepKind::Forget:
      next.backup.next_scheduled.reset();
      next.backup.schedule_hash.clear();
      next.backup.blocked.reset();
      break;
    case StepKind::Release:
      next.lock.reset();
      break;
  }
  return next;
}

}  // namespace baokeeper::operations::backup
