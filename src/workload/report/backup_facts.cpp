#include "backup_facts.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {

status::Backup backup_facts(const api::Cluster& cluster, api::WallTime now) {
  using State = status::Backup::State;
  const auto backup = api::backup_status(cluster);
  if (backup.active) {
    return {State::Running,
            fmt::format("A {} backup runs: Job {}.", backup.active->type, backup.active->job)};
  }
  const auto blocker = at(cluster.spec, schema::kSpec.backup).is_object()
                           ? api::blocker(api::Action::Backup, cluster, {.takes_lock = true})
                           : std::nullopt;
  if (blocker && blocker->refused) {
    return {State::Idle, "No backup is taken here. " + blocker->message()};
  }
  if (blocker && blocker->state == api::State::Paused) {
    return {State::Blocked, "No backup starts while spec.paused is true."};
  }
  if (backup.blocked && backup.blocked->reason == api::kBackupFieldRefused) {
    return {State::Blocked,
            "No backup starts until this field is corrected: " + backup.blocked->message};
  }
  if (backup.blocked) {
    return {State::Blocked,
            fmt::format("A backup is due and cannot start ({}, since {}): {}",
                        backup.blocked->reason,
                        format_rfc3339(backup.blocked->since),
                        backup.blocked->message)};
  }
  const std::string next =
      backup.next_scheduled
          ? fmt::format(" The next one is due at {}.", format_rfc3339(*backup.next_scheduled))
          : std::string();
  if (backup.consecutive_failures > 0) {
    const std::string which =
        backup.consecutive_failures == 1
            ? "The last backup failed"
            : fmt::format("The last {} backups failed, the last one", backup.consecutive_failures);
    const auto spec = api::backup_spec(cluster);
    const auto retry = spec ? api::backup_retry(*spec, backup, now) : std::nullopt;
    return {State::Failed,
            fmt::format(
                "{} with {}: {}{}",
                which,
                backup.last_failure_reason,
                backup.last_failure_message,
                retry ? fmt::format(" It is tried again at {}.", format_rfc3339(*retry)) : next)};
  }
  return {State::Idle, "No backup is under way." + next};
}

std::optional<api::Problem> backup_problem(const api::Cluster& cluster,
                                           api::WallTime now,
                                           bool reported) {
  if (number_at(cluster.status, schema::kStatus.backup.consecutiveFailures) <= 0 &&
      !at(cluster.status, schema::kStatus.backup.blocked).is_object()) {
    return std::nullopt;
  }
  const auto spec = api::backup_spec(cluster);
  const auto blocker = api::blocker(api::Action::Backup, cluster, {.takes_lock = true});
  if (!spec || (blocker && blocker->refused)) {
    return std::nullopt;  // no backup will come here that could end the report
  }
  const auto backup = api::backup_status(cluster);
  if (backup.blocked && api::lacks_credentials(*backup.blocked)) {
    return api::Problem{"BackupBlocked", "No backup can start: " + backup.blocked->message};
  }
  const bool may_pass = !reported && backup.consecutive_failures < api::backup_attempts(backup) &&
                        api::backup_retry(*spec, backup, now);
  if (backup.consecutive_failures <= 0 || may_pass) {
    return std::nullopt;
  }
  return api::Problem{"BackupFailed",
                      fmt::format("The last backup failed with {}: {} Once that is put right, take "
                                  "one: kubectl baokeeper backup {} -n {}",
                                  backup.last_failure_reason,
                                  as_sentence(backup.last_failure_message),
                                  cluster.key.name,
                                  cluster.key.namespace_)};
}

}  // namespace baokeeper::workload
