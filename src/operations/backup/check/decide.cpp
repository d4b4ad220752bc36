#include "decide.hpp"

#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace baokeeper::operations::store_check {
namespace {

using Act = Step::Act;

constexpr std::size_t kIdDigits = 8;
/// In place of the hash, so that the test is repeated.
constexpr std::string_view kOutdated = "outdated";
/// The first outlasts a network policy that comes a moment late. The last is repeated for ever,
/// because a missing bucket or right is put right where no watch tells of it.
constexpr std::array kPauses{
    std::chrono::seconds{20}, std::chrono::seconds{60}, std::chrono::seconds{300}};

WallTime whole_second(WallTime time) { return std::chrono::floor<std::chrono::seconds>(time); }

bool has_changed(const api::StoreCheck& check, const Observation& seen) {
  return check.inputs != seen.inputs ||
         (seen.secret && check.secret_version != seen.secret->version);
}

/// Whether the next scheduled backup would be too late.
bool needs_backup(const api::BackupStatus& backup, const Observation& seen) {
  return backup.consecutive_failures > 0 || api::has_moved(backup, seen.target);
}

api::BackupStatus passed(api::BackupStatus backup,
                         api::StoreCheck check,
                         const job::SnapshotReport& report,
                         const Observation& seen) {
  const auto offered = backup.other_data;
  note_survey(backup, report);
  // A person has chosen the present data, by a restore or by keeping it. Until it has a backup, a
  // recovery kit would bring the other data back.
  const bool was_restored = !check.cluster_id.empty() && check.cluster_id != report.cluster_id;
  const bool was_chosen = (was_restored || (offered && !backup.other_data)) &&
                          (!offered || offered->cluster_id != report.cluster_id);
  check.cluster_id = report.cluster_id;
  // A restore has brought other data, or a person has kept the new. Restores and restore tests must
  // not take the last backup for one of it.
  const bool is_stale = backup.latest_snapshot && !backup.other_data &&
                        backup.latest_snapshot->cluster_id != report.cluster_id;
  if (is_stale) {
    backup.latest_snapshot.reset();
    backup.last_backup_name.clear();
  }
  check.job.clear();
  check.finished_at = whole_second(seen.now);
  check.failures = 0;
  check.reason.clear();
  check.message.clear();
  check.wants_backup = check.wants_backup || is_stale || was_chosen || needs_backup(backup, seen);
  backup.store_check = std::move(check);
  return backup;
}

Step decide_failed(api::BackupStatus backup, SnapshotVerdict verdict, const Observation& seen) {
  const auto& report = seen.job.report;
  if (report && !report->check) {
    verdict.reason = "BackupConfig";
    verdict.message =
        "The image in spec.backup.image is older than the operator, and its retention can delete "
        "snapshots of other data. Remove that field, or name the operator's version.";
  } else if (report) {
    note_survey(backup, *report);
  }
  backup = failed(std::move(backup), verdict.reason, std::move(verdict.message), seen.now);
  // Only the Job of a backup runs retention, which may make room.
  if (auto& check = backup.store_check; check && verdict.reason == "StoreFull") {
    check->wants_backup = check->failures == 1;
  }
  return {Act::None, std::move(backup)};
}

Step decide_running(const api::BackupStatus& backup,
                    api::StoreCheck check,
                    const Observation& seen) {
  if (has_changed(check, seen)) {
    Step step{Act::DeleteJob, backup};
    check.job.clear();
    check.inputs = kOutdated;
    step.next.store_check = std::move(check);
    return step;
  }
  auto verdict = judge_snapshot(order_of(check), seen.job);
  const WallTime end = check.started_at.value_or(seen.now) + kSnapshotStartPatience;
  switch (verdict.kind) {
    case SnapshotVerdict::Kind::Absent:
      return {seen.may_begin ? Act::CreateJob : Act::None, backup};
    case SnapshotVerdict::Kind::Running:
      return {Act::None, backup};
    case SnapshotVerdict::Kind::Stuck:
      return seen.now < end ? Step{Act::None, backup, end}
                            : Step{Act::DeleteJob,
                                   failed(backup, verdict.reason, given_up(verdict), seen.now)};
    case SnapshotVerdict::Kind::Succeeded:
      return {
          Act::DeleteJob,
          passed(backup, std::move(check), seen.job.report.value_or(job::SnapshotReport{}), seen)};
    case SnapshotVerdict::Kind::Failed:
      break;
  }
  return decide_failed(backup, std::move(verdict), seen);
}

api::BackupStatus begun(api::BackupStatus backup,
                        api::StoreCheck check,
                        const SecretState& secret,
                        const Observation& seen) {
  if (!backup.store_check && backup.latest_snapshot && backup.latest_snapshot->target.empty()) {
    backup.latest_snapshot->target = seen.target;  // it was taken before status named stores
  }
  if (check.started_at < seen.since) {
    check.cluster_id.clear();  // nobody has chosen what a cluster has after the loss of its data
  }
  check.failures = has_changed(check, seen) ? 0 : check.failures;
  check.inputs = seen.inputs;
  check.secret_version = secret.version;
  check.started_at = whole_second(seen.now);
  const std::string id = sha256_hex(fmt::format(
      "{}/{}/{}", seen.inputs, check.failures, check.started_at->time_since_epoch().count()));
  check.job = bounded_name_with("backup-check-" + seen.cluster, "-" + id.substr(0, kIdDigits));
  backup.store_check = std::move(check);
  return secret.trouble
             ? failed(std::move(backup), secret.trouble->reason, secret.trouble->message, seen.now)
             : backup;
}

}  // namespace

resources::SnapshotOrder order_of(const api::StoreCheck& check) {
  const std::string id = check.job.substr(check.job.size() - std::min(kIdDigits, check.job.size()));
  return {{id, 1}, std::string(resources::kStoreCheckType), "", check.job};
}

api::BackupStatus failed(api::BackupStatus backup,
                         Reason reason,
                         std::string message,
                         WallTime now) {
  if (auto& check = backup.store_check) {
    check->job.clear();
    check->finished_at = whole_second(now);
    ++check->failures;
    check->reason = std::move(reason);
    check->message = std::move(message);
  }
  return backup;
}

void note_survey(api::BackupStatus& backup, const job::SnapshotReport& report) {
  if (const auto& found = report.other_data) {
    // Retention deletes the snapshots that show who was there first.
    const auto& known = backup.other_data;
    const bool was_newcomer = known && known->newcomer && known->cluster_id == found->cluster_id;
    backup.other_data = api::OtherData{
        found->key, found->cluster_id, found->until, found->newcomer || was_newcomer};
  } else if (report.surveyed) {
    backup.other_data.reset();
  }
}

Step decide(const api::BackupStatus& backup, const Observation& seen) {
  api::StoreCheck check = backup.store_check.value_or(api::StoreCheck{});
  Step step{Act::None, backup};
  if (!seen.wanted) {
    step.act = check.job.empty() ? Act::None : Act::DeleteJob;
    step.next.store_check.reset();
    step.next.other_data.reset();
    return step;
  }
  if (!check.job.empty()) {
    return decide_running(backup, std::move(check), seen);
  }
  if (seen.restoring) {
    check.inputs = kOutdated;  // it may bring other data than the store has
    step.next.store_check = std::move(check);
    return step;
  }
  // The store has taken a snapshot since it failed, and no test can run before the upgrade has
  // ended.
  if (!seen.may_begin && !check.reason.empty() && seen.upgrade_snapshot_at > check.finished_at) {
    check.inputs = kOutdated;
    check.reason.clear();
    check.message.clear();
    step.next.store_check = std::move(check);
    return step;
  }
  if (!seen.may_begin || !seen.secret) {
    return step;
  }
  if (!has_changed(check, seen)) {
    if (check.failures <= 0 || seen.secret->trouble) {
      return step;
    }
    const auto tried = std::min(static_cast<std::size_t>(check.failures), kPauses.size());
    step.until = check.finished_at.value_or(WallTime{}) + kPauses.at(tried - 1);
    if (seen.now < *step.until) {
      return step;
    }
  }
  return {Act::None, begun(backup, std::move(check), *seen.secret, seen)};
}

}  // namespace baokeeper::operations::store_check
