#include "decide.hpp"

#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/api/backup/stuck_job.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/schedule/decide_window.hpp"
#include "baokeeper/schedule/schedule.hpp"
#include "baokeeper/snapshot/manifest.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::backup {
namespace {

using StepKind = Step::Kind;
using schedule::instant;
using schedule::Instant;

/// Of Kubernetes' words about a pod.
constexpr std::size_t kLongestTrouble = 220;

Step step(StepKind kind, Reason reason = {}, std::string message = {}) {
  Step made;
  made.kind = kind;
  made.reason = std::move(reason);
  made.message = std::move(message);
  return made;
}

Step act(Act what) {
  Step made = step(StepKind::Act);
  made.act = what;
  return made;
}

/// Why the Job of a backup does not get to run, and for how long that is borne.
Step decide_stuck(const api::ActiveBackup& active,
                  const Observation& seen,
                  SnapshotVerdict verdict) {
  const WallTime end = active.started_at + kSnapshotStartPatience;
  if (seen.now < end) {
    Step waiting = step(StepKind::Wait,
                        std::move(verdict.reason),
                        abridged(as_sentence(verdict.message), kLongestTrouble));
    const WallTime told = active.started_at + api::kUsualJobStart;
    waiting.stuck = seen.now >= told;
    waiting.until = waiting.stuck ? end : told;
    return waiting;
  }
  Step giving_up = act(Act::DeleteJob);
  giving_up.message = given_up(verdict);
  giving_up.reason = std::move(verdict.reason);
  return giving_up;
}

Step decide_running(const api::ActiveBackup& active, const Observation& seen) {
  auto verdict = judge_snapshot(resources::order_of(active), seen.snapshot);
  switch (verdict.kind) {
    case SnapshotVerdict::Kind::Absent:
      if (seen.spec && active.target != seen.target) {
        return step(StepKind::Retarget);
      }
      return seen.deleting ? step(StepKind::Idle) : act(Act::CreateJob);
    case SnapshotVerdict::Kind::Running:
      return step(StepKind::Wait, std::move(verdict.reason), std::move(verdict.message));
    case SnapshotVerdict::Kind::Stuck:
      return decide_stuck(active, seen, std::move(verdict));
    case SnapshotVerdict::Kind::Succeeded:
      return step(StepKind::Succeed);
    case SnapshotVerdict::Kind::Failed:
      break;
  }
  return step(StepKind::Fail, std::move(verdict.reason), std::move(verdict.message));
}

/// The upgrade makes that Job and gives it up. It is a backup all the same, so status.backup says
/// why it does not start.
Step decide_upgrade_job(const Record& record, const UpgradeJob& job, WallTime now) {
  const WallTime told = job.started_at + api::kUsualJobStart;
  if (job.verdict.kind == SnapshotVerdict::Kind::Stuck && now >= told) {
    return step(StepKind::Blocked,
                job.verdict.reason,
                abridged(as_sentence(job.verdict.message), kLongestTrouble));
  }
  const auto& blocked = record.backup.blocked;
  Step waiting =
      step(blocked && api::is_stuck_job(blocked->reason) ? StepKind::Unblock : StepKind::Wait);
  waiting.until = now < told ? std::optional(told) : std::nullopt;
  return waiting;
}

/// What is in the way of a backup that is due; Idle when nothing is.
Step decide_obstacle(const Record& record, const Observation& seen) {
  const auto blocked = [](Reason reason, std::string message) {
    return step(StepKind::Blocked, std::move(reason), std::move(message));
  };
  if (seen.initializing) {
    return blocked("ClusterInitializing", "The cluster is still being created.");
  }
  if (!seen.unverified.empty()) {
    return blocked(
        "ImageVerificationFailed",
        fmt::format("The backup waits: {}. Condition ImagesVerified says more.", seen.unverified));
  }
  switch (seen.restore.state) {
    case RestoreView::State::None:
      break;
    case RestoreView::State::Active:
      return blocked("RestoreInProgress",
                     fmt::format("OpenBaoRestore {} has not ended.", seen.restore.name));
    case RestoreView::State::Unknown:
      return blocked("RestoreUnknown",
                     "The operator could not read from the API server whether a restore runs, so "
                     "it starts no backup.");
  }
  if (seen.blocker) {
    const bool stands = seen.spec_refused && seen.blocker->reason == "UpgradeInProgress";
    return blocked(seen.blocker->reason,
                   seen.blocker->message() +
                       (stands ? " It waits until the refused field of spec is corrected."
                               : " Backups go on afterwards."));
  }
  if (record.lock && record.lock->holder != api::kBackupHolder &&
      seen.lock_holder != lock::Existence::Gone) {
    return blocked("OperationLockBlocked", lock::held_by(*record.lock).message);
  }
  if (!seen.can_log_in) {
    return blocked("BackupLoginMissing",
                   "Backups have no login to OpenBao: set spec.backup.jwtAuthRole or "
                   "spec.backup.tokenSecretRef.");
  }
  if (seen.secret) {
    return blocked(seen.secret->reason, seen.secret->message);
  }
  return step(StepKind::Idle);
}

std::string operation_id(const Observation& seen, Instant window, std::string_view trigger) {
  return sha256_hex(
             fmt::format("{}/{}/{}", seen.cluster_uid, window.time_since_epoch().count(), trigger))
      .substr(0, 8);
}

/// A test of the store has found that the next scheduled backup would be too late.
bool follows_check(const api::BackupStatus& kept) {
  const auto& check = kept.store_check;
  return check && check->wants_backup && check->job.empty() &&
         (check->failures == 0 || check->reason == "StoreFull");
}

/// Names the Job and the object by the second: another one for each backup that is asked for.
Instant free_second(Instant now, std::optional<Instant> last) {
  return last && *last >= now ? *last + std::chrono::seconds(1) : now;
}

Step begin(const api::BackupStatus& kept,
           const Observation& seen,
           const schedule::Schedule& plan,
           std::optional<Instant> due) {
  // What was asked for by hand takes the place of a window that is due as well.
  const bool asked = !seen.trigger.empty() || (!due && follows_check(kept));
  const Instant now = instant(seen.now);
  const auto last = instant(std::max(kept.last_attempt_scheduled, kept.last_attempt));
  const Instant window = asked || !due ? free_second(now, last) : *due;
  // A retry has a Job and an object of its own, and keeps the time and type of what it repeats.
  const bool retries = !asked && !due;
  const Instant scheduled =
      retries ? instant(kept.last_attempt_scheduled).value_or(window) : window;
  const bool manual = retries ? plan.next(scheduled - std::chrono::seconds{1}) != scheduled : asked;
  const auto type = manual ? snapshot::SnapshotType::Manual : snapshot::SnapshotType::Scheduled;
  Step made = act(Act::Begin);
  api::ActiveBackup active;
  active.operation_id = operation_id(seen, window, seen.trigger);
  active.type = to_string(type);
  active.key = snapshot::object_key({seen.spec->target.path_prefix, seen.namespace_, seen.cluster},
                                    {"", window, active.operation_id});
  active.job = snapshot::backup_job_name(seen.cluster, window);
  active.started_at = now;
  active.target = seen.target;
  made.active = std::move(active);
  made.scheduled = scheduled;
  made.hash = schedule::schedule_hash(seen.spec->schedule);
  made.trigger = seen.trigger;
  made.window = due ? schedule::next_window(plan, *due, now) : plan.next(now);
  made.message = fmt::format("Backup by Job {}.", made.active->job);
  return made;
}

Step decide_idle(const Record& record, const Observation& seen) {
  const auto& kept = record.backup;
  if (!seen.spec) {
    return step(kept.next_scheduled || kept.blocked ? StepKind::Forget : StepKind::Idle);
  }
  if (seen.deleting || seen.paused || !seen.initialized) {
    return step(StepKind::Idle);
  }
  // At once, and not when the next one is due: the refused field may be the schedule.
  if (!seen.refused_field.empty()) {
    return step(StepKind::Blocked, api::kBackupFieldRefused, seen.refused_field);
  }
  const auto plan = schedule::parse_schedule(seen.spec->schedule);
  if (!plan) {
    return step(StepKind::Idle);
  }
  const std::string hash = schedule::schedule_hash(seen.spec->schedule);
  const auto window = schedule::decide_window(
      *plan,
      hash,
      {kept.schedule_hash, instant(kept.next_scheduled), instant(kept.last_attempt_scheduled)},
      instant(seen.now),
      seen.spec->starting_deadline);
  const bool moved = window.next != instant(kept.next_scheduled);
  if (!window.due && (window.rescheduled || window.missed || moved)) {
    Step keep = step(StepKind::Schedule);
    // A site that has just become the primary shows at once that its backups work.
    keep.window = record.standby && !kept.next_scheduled ? instant(seen.now) : window.next;
    keep.missed = window.missed;
    keep.hash = hash;
    if (window.missed) {
      keep.reason = "BackupMissed";
      keep.message = fmt::format(
          "The backup of {} could not start within startingDeadlineSeconds, so it is skipped.",
          format_rfc3339(*window.missed));
    }
    return keep;
  }
  const auto retry = api::backup_retry(*seen.spec, kept, seen.now);
  if (!window.due && seen.trigger.empty() && !follows_check(kept) &&
      (!retry || seen.now < *retry)) {
    Step waiting = step(kept.blocked ? StepKind::Schedule : StepKind::Idle);
    waiting.window = instant(kept.next_scheduled);
    waiting.hash = hash;
    waiting.until =
        retry ? std::min(*retry, kept.next_scheduled.value_or(*retry)) : kept.next_scheduled;
    return waiting;
  }
  Step obstacle = decide_obstacle(record, seen);
  if (obstacle.kind != StepKind::Idle) {
    return obstacle;
  }
  return begin(kept, seen, *plan, window.due);
}

}  // namespace

lock::Claim claim_of(const api::ActiveBackup& active) {
  return {std::string(api::kBackupOperation),
          std::string(api::kBackupHolder),
          active.operation_id,
          fmt::format("Backup by Job {}.", active.job)};
}

Step decide(const Record& record, const Observation& seen) {
  if (record.backup.active) {
    return decide_running(*record.backup.active, seen);
  }
  if (!seen.other_job.empty()) {
    return step(StepKind::Wait,
                "BackupRunning",
                fmt::format("Job {} runs, and this operator did not create it.", seen.other_job));
  }
  if (record.lock && record.lock->holder == api::kBackupHolder) {
    return step(StepKind::Release);
  }
  if (seen.upgrade_job) {
    return decide_upgrade_job(record, *seen.upgrade_job, seen.now);
  }
  if (record.backup.blocked && api::is_stuck_job(record.backup.blocked->reason)) {
    return step(StepKind::Unblock);
  }
  return decide_idle(record, seen);
}

}  // namespace baokeeper::operations::backup
