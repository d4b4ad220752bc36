// When an item with data that has left its manifest may be deleted: after a snapshot that began
// later than that, and is still new. Pure.
#include "decide_write.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

/// What is written to the mount after its snapshot is lost.
constexpr std::chrono::minutes kSnapshotAge{5};

SnapshotStep impossible(std::string_view what, std::string_view why) {
  return {.outcome = {
              "SnapshotImpossible",
              fmt::format("The {0} has left the manifest, and is deleted only after a snapshot. "
                          "{1} To keep the {0}, declare it again without deletionPolicy.",
                          what,
                          as_sentence(why))}};
}

}  // namespace

bool is_as_sent(const Place& place, const kube::Object& secret, const Record& record) {
  return record.generated.empty() && std::ranges::all_of(secret, [&](const auto& field) {
           return has_hash(
               record.sent, field.key(), record.hash_of(place, field.key(), field.value()));
         });
}

SnapshotStep decide_snapshot(const api::Cluster& cluster, const Line& line, api::WallTime now) {
  const std::string_view what = line.kind == Kind::Mount ? "mount" : "item";
  const auto& requested = line.snapshot_requested;
  if (!api::backup_spec(cluster)) {
    return impossible(
        what, fmt::format("Set the cluster's spec.backup, or delete the {} yourself", what));
  }
  const Outcome waits{
      "DeletionWaits",
      fmt::format("The {} has left the manifest. It is deleted once a snapshot is stored.", what)};
  const SnapshotStep request{SnapshotStep::Action::Request, waits};
  const api::BackupStatus backup = api::backup_status(cluster);
  if (!requested) {
    return request;
  }
  if (backup.active || !api::manual_trigger(cluster).empty()) {
    return {.outcome = backup.blocked
                           ? Outcome{waits.reason, waits.message + " " + backup.blocked->message}
                           : waits};
  }
  if (!backup.last_attempt || *backup.last_attempt < *requested) {
    const bool used_up = backup.last_handled_manual_trigger == format_rfc3339(*requested);
    return used_up ? request : SnapshotStep{SnapshotStep::Action::Trigger, waits};
  }
  if (backup.consecutive_failures > 0 || !backup.last_backup ||
      *backup.last_backup < *backup.last_attempt) {
    return now - *backup.last_attempt > api::kShortestBackupInterval
               ? request
               : impossible(what, "The backup failed: " + backup.last_failure_message);
  }
  if (now - *backup.last_backup > kSnapshotAge) {
    return request;
  }
  return {.action = SnapshotStep::Action::Delete, .key = backup.last_backup_name};
}

}  // namespace baokeeper::management
