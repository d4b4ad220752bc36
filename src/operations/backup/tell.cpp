#include "tell.hpp"

#include "missing_since.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::backup {
namespace {

constexpr std::size_t kLongestNote = 300;

void tell_succeeded(const Teller& teller,
                    const job::SnapshotReport& report,
                    const api::BackupStatus& backup) {
  const std::string retention =
      report.deleted_count == 0 ? std::string()
      : report.deleted_count == 1
          ? " One older snapshot was deleted."
          : fmt::format(" {} older snapshots were deleted.", report.deleted_count);
  teller.event("BackupSucceeded",
               fmt::format("Snapshot {} of {} bytes was checked and stored in {}.{}",
                           report.key,
                           report.size,
                           backup.last_backup_duration,
                           retention));
  teller.tell_retention(report);
  teller.audit(
      "BackupSucceeded",
      {{"key", report.key}, {"digest", report.digest}, {"size", std::to_string(report.size)}});
  teller.count("openbao_backup_success_total");
}

double unix_seconds(WallTime at) {
  return static_cast<double>(std::chrono::system_clock::to_time_t(at));
}

void measure_for_alerts(const Teller& teller, const api::BackupStatus& backup) {
  constexpr std::string_view kDue = "baokeeper_cluster_backup_due_timestamp_seconds";
  constexpr std::string_view kFailures = "baokeeper_cluster_backup_failures";
  if (backup.last_backup) {
    teller.set("baokeeper_cluster_backup_last_success_timestamp_seconds",
               unix_seconds(*backup.last_backup));
  }
  const auto spec = api::backup_spec(teller.cluster());
  if (!spec || api::follows_peer(teller.cluster())) {
    teller.set(kDue, std::nullopt);
    teller.set(kFailures, std::nullopt);
    return;
  }
  const auto due = missing_since(spec->schedule, backup);
  teller.set(kDue, due ? std::optional(unix_seconds(*due)) : std::nullopt);
  teller.set(kFailures, backup.consecutive_failures);
}

}  // namespace

void tell(const Teller& teller,
          const Step& step,
          const Record& before,
          const Record& after,
          const Observation& seen) {
  const auto& was = before.backup;
  const auto& is = after.backup;
  if (after.lock && !before.lock) {
    teller.audit_lock("OperationLockAcquired", *after.lock);
  }
  if (is.active && !was.active) {
    teller.audit("BackupStarted", {{"type", is.active->type}, {"key", is.active->key}});
    teller.event("BackupStarted",
                 fmt::format("A {} backup begins: Job {}.", is.active->type, is.active->job));
  }
  if (is.active && was.active && !is.active->waiting_reason.empty() &&
      was.active->waiting_reason.empty()) {
    teller.warn("BackupWaits", is.active->waiting_reason + ": " + is.active->waiting_for);
  }
  if (is.blocked && (!was.blocked || was.blocked->reason != is.blocked->reason)) {
    teller.warn("BackupBlocked",
                abridged(is.blocked->reason + ": " + is.blocked->message, kLongestNote));
  }
  if (step.kind == Step::Kind::Schedule && step.missed) {
    teller.warn(step.reason, step.message);
  }
  if (was.active && !is.active) {
    if (step.kind == Step::Kind::Succeed) {
      tell_succeeded(teller, *seen.snapshot.report, is);
    } else {
      teller.audit("BackupFailed", {{"reason", is.last_failure_reason}});
      teller.warn("BackupFailed",
                  abridged(is.last_failure_reason + ": " + is.last_failure_message, kLongestNote));
      teller.count("openbao_backup_failure_total");
    }
  }
  if (before.lock && !after.lock) {
    teller.audit_lock("OperationLockReleased", *before.lock);
  }
}

void measure(const Teller& teller, const Record& record) {
  measure_for_alerts(teller, record.backup);
  const auto& backup = record.backup;
  teller.set("openbao_backup_in_progress", backup.active ? 1 : 0);
  teller.set("openbao_backup_consecutive_failures", backup.consecutive_failures);
  if (backup.last_backup) {
    teller.set("openbao_backup_last_success_timestamp", unix_seconds(*backup.last_backup));
    teller.set("openbao_backup_last_size_bytes", static_cast<double>(backup.last_backup_size));
    const auto took = parse_duration(backup.last_backup_duration);
    if (took.ok()) {
      teller.set("openbao_backup_last_duration_seconds",
                 std::chrono::duration<double>(*took).count());
    }
  }
  if (backup.next_scheduled) {
    teller.set("openbao_backup_next_timestamp", unix_seconds(*backup.next_scheduled));
  }
}

}  // namespace baokeeper::operations::backup
