#include "backup_facts.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/api/backup/store.hpp"
#include "baokeeper/api/backup/stuck_job.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// Of the words of a Job, of Kubernetes or of a store.
constexpr std::size_t kLongestBackupCause = 180;

std::string backup_cause(std::string_view words) {
  return abridged(as_sentence(words), kLongestBackupCause);
}

api::Problem stuck_snapshot(std::string_view what,
                            const Reason& reason,
                            std::string_view why,
                            std::string_view job) {
  return {.reason = "BackupBlocked",
          .message = fmt::format("{} cannot start. {}", what, backup_cause(why)),
          .ways = api::ways_to_start_job(reason, job)};
}

/// `retries`: the operator tries again by itself.
std::vector<api::WayOut> ways_after_backup(const api::Cluster& cluster,
                                           const api::BackupStatus& backup,
                                           bool retries) {
  using enum api::Remedy;
  const Reason reason = Reason::from_text(backup.last_failure_reason);
  if (backup.active) {
    return {{Wait, "", "", "Another backup is running"}};
  }
  if (retries) {
    return {{Wait, "", "", "The operator tries again"}, {Backup, "", "", "To try now"}};
  }
  const api::WayOut again{Backup, "", "", "Once the cause is put right"};
  if (api::is_stuck_job(reason)) {
    return {api::ways_to_start_job(reason, {}).front(), again};
  }
  const auto& login = schema::kSpec.backup;
  const bool has_own_login = !text_at(cluster.spec, login.jwtAuthRole).empty() ||
                             !api::backup_token_secret(cluster).empty();
  if (reason != "LoginRefused" || has_own_login) {
    return {again};
  }
  // One refusal may be for a new signing key, which the operator passes on by itself.
  const api::WayOut create{CreateLogin, "", "", "If OpenBao goes on refusing the Job's login"};
  return backup.consecutive_failures > 1 ? std::vector{create, again} : std::vector{again, create};
}

}  // namespace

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
    return {
        State::Blocked,
        "No backup starts until this field is corrected: " + backup_cause(backup.blocked->message)};
  }
  if (backup.blocked) {
    return {State::Blocked,
            fmt::format("A backup is due and cannot start ({}, since {}): {}",
                        backup.blocked->reason,
                        format_rfc3339(backup.blocked->since),
                        backup_cause(backup.blocked->message))};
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
                backup_cause(backup.last_failure_message),
                retry ? fmt::format(" It is tried again at {}.", format_rfc3339(*retry)) : next)};
  }
  return {State::Idle, "No backup is under way." + next};
}

std::optional<api::Problem> backup_problem(const api::Cluster& cluster,
                                           api::WallTime now,
                                           bool reported) {
  if (number_at(cluster.status, schema::kStatus.backup.consecutiveFailures) <= 0 &&
      !at(cluster.status, schema::kStatus.backup.blocked).is_object() &&
      !at(cluster.status, schema::kStatus.backup.active).is_object()) {
    return std::nullopt;
  }
  const auto spec = api::backup_spec(cluster);
  const auto blocker = api::blocker(api::Action::Backup, cluster, {.takes_lock = true});
  if (!spec || (blocker && blocker->refused)) {
    return std::nullopt;  // no backup will come here that could end the report
  }
  const auto backup = api::backup_status(cluster);
  if (const auto& active = backup.active; active && !active->waiting_reason.empty()) {
    return stuck_snapshot("The backup", active->waiting_reason, active->waiting_for, active->job);
  }
  if (const auto& blocked = backup.blocked; blocked && api::is_stuck_job(blocked->reason)) {
    return stuck_snapshot("The snapshot before the upgrade", blocked->reason, blocked->message, {});
  }
  if (const auto& blocked = backup.blocked; blocked && api::lacks_credentials(*blocked)) {
    return api::Problem{.reason = "BackupBlocked",
                        .message = "No backup can start: " + backup_cause(blocked->message),
                        .ways = {blocked->reason == "BackupLoginMissing"
                                     ? api::WayOut{api::Remedy::EditSpec, "spec.backup.jwtAuthRole"}
                                     : api::WayOut{api::Remedy::Repair}}};
  }
  const bool retries = api::backup_retry(*spec, backup, now).has_value();
  const bool may_pass =
      !reported && backup.consecutive_failures < api::backup_attempts(backup) && retries;
  if (backup.consecutive_failures <= 0 || may_pass) {
    return std::nullopt;
  }
  return api::Problem{.reason = "BackupFailed",
                      .message = fmt::format("The last backup failed with {}: {}",
                                             backup.last_failure_reason,
                                             backup_cause(backup.last_failure_message)),
                      .ways = ways_after_backup(cluster, backup, retries && !backup.blocked)};
}

std::optional<api::Problem> unusable_store(const api::Cluster& cluster, bool reported) {
  auto problem = api::store_problem(api::backup_status(cluster), reported);
  const auto blocker =
      problem ? api::blocker(api::Action::Backup, cluster, {.takes_lock = true}) : std::nullopt;
  if (!problem || !blocker || blocker->refused || blocker->state == api::State::BackingUp) {
    return problem;
  }
  constexpr std::size_t kLongestFailure = 220;
  problem->message = abridged(problem->message, kLongestFailure) +
                     " The operation that is under way holds the next test up.";
  return problem;
}

}  // namespace baokeeper::workload
