#include "backup_facts.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/backup.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {

status::Backup backup_facts(const api::Cluster& cluster) {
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
    return {State::Failed,
            fmt::format("{} with {}: {}{}",
                        which,
                        backup.last_failure_reason,
                        backup.last_failure_message,
                        next)};
  }
  return {State::Idle, "No backup is under way." + next};
}

}  // namespace baokeeper::workload
