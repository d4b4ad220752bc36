#include "lasting_notices.hpp"

#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/backup/stuck_job.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// Longer than an upgrade or a restore usually holds a backup or a restore test up.
constexpr std::chrono::minutes kUsualDelay{30};
constexpr std::size_t kLongestNoticeCause = 220;

std::optional<api::Problem> delayed_backup(const api::BackupStatus& backup, api::WallTime now) {
  const auto& blocked = backup.blocked;
  // The others are problems at once.
  if (!blocked || now - blocked->since < kUsualDelay || api::lacks_credentials(*blocked) ||
      api::is_stuck_job(blocked->reason) || blocked->reason == api::kBackupFieldRefused) {
    return std::nullopt;
  }
  return api::Problem{.reason = "BackupBlocked",
                      .message = fmt::format("A backup has been due since {}. {}",
                                             format_rfc3339(blocked->since),
                                             abridged(blocked->message, kLongestNoticeCause))};
}

std::optional<api::Problem> failed_restore_test(const api::RestoreTestStatus& test) {
  const auto& last = test.last;
  if (!last || last->passed || last->reason == "Withdrawn") {
    return std::nullopt;
  }
  return api::Problem{
      .reason = "RestoreTestFailed",
      .message = fmt::format("The last restore test failed with {}: {}",
                             last->reason,
                             abridged(last->message, kLongestNoticeCause)),
      .ways = {{api::Remedy::Repair, "", "", "This stays until the next restore test passes"}}};
}

std::optional<api::Problem> delayed_restore_test(const api::RestoreTestStatus& test,
                                                 api::WallTime now) {
  const auto* said = api::find(test.conditions, api::kRestoreTestPassed);
  if (said == nullptr || test.active || said->status != api::ConditionStatus::Unknown) {
    return std::nullopt;
  }
  const Reason& reason = said->reason;
  const bool is_result = reason == "NotTested" || (test.last && reason == test.last->reason);
  const bool is_told_otherwise = reason == "NoSnapshot" || reason == api::kBackupFieldRefused ||
                                 reason == api::kOtherDataInStore;
  const auto changed = parse_rfc3339(said->last_transition_time);
  const api::WallTime due = test.next_scheduled.value_or(changed.ok() ? *changed : now);
  if (is_result || is_told_otherwise || now - due < kUsualDelay) {
    return std::nullopt;
  }
  return api::Problem{.reason = "RestoreTestBlocked",
                      .message = "A restore test is due and cannot start. " +
                                 abridged(said->message, kLongestNoticeCause)};
}

std::optional<api::Problem> refused_switch_over(const api::Cluster& cluster) {
  std::vector<api::WayOut> ways;
  for (const std::string_view annotation : {api::kSwitchOverAnnotation, api::kRejoinAnnotation}) {
    if (!cluster.annotation(annotation).empty()) {
      ways.push_back({api::Remedy::Annotate, std::string(annotation), "", "To dismiss this"});
    }
  }
  const auto status = ways.empty() ? std::nullopt : api::standby_status(cluster);
  if (!status || status->message.empty()) {
    return std::nullopt;
  }
  return api::Problem{
      .reason = "SwitchOverRefused",
      .message = "A switch-over or rejoin was refused, and is not tried again. " + status->message,
      .ways = std::move(ways)};
}

}  // namespace

std::vector<api::Problem> lasting_notices(const api::Cluster& cluster, api::WallTime now) {
  std::vector<api::Problem> notices;
  const auto add = [&notices](std::optional<api::Problem> notice) {
    if (notice) {
      notices.push_back(std::move(*notice));
    }
  };
  add(refused_switch_over(cluster));
  if (!at(cluster.spec, schema::kSpec.backup).is_object() || cluster.paused() ||
      api::follows_peer(cluster)) {
    return notices;
  }
  const api::BackupStatus backup = api::backup_status(cluster);
  add(delayed_backup(backup, now));
  if (!backup.retention_problem.empty()) {
    notices.push_back(
        {.reason = "BackupRetentionFailed",
         .message = "The last backup could not delete old snapshots: " +
                    abridged(backup.retention_problem, kLongestNoticeCause),
         .ways = {{.action = api::Remedy::Backup, .when = "Once that is corrected"}}});
  }
  if (at(cluster.spec, schema::kSpec.backup.restoreTest).is_object()) {
    add(failed_restore_test(backup.restore_test));
    add(delayed_restore_test(backup.restore_test, now));
  }
  return notices;
}

}  // namespace baokeeper::workload
