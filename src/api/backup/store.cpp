#include "baokeeper/api/backup/store.hpp"

#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/api/backup/stuck_job.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

namespace baokeeper::api {
namespace {

std::string without_outer_slashes(const std::string& text) {
  const auto first = text.find_first_not_of('/');
  return first == std::string::npos ? ""
                                    : text.substr(first, text.find_last_not_of('/') + 1 - first);
}

auto place_of_store(const Object& target) {
  const StoreTarget read = store_target(target);
  return std::make_tuple(read.provider,
                         without_outer_slashes(read.endpoint),
                         read.azure_account,
                         read.bucket,
                         without_outer_slashes(read.path_prefix));
}

std::optional<WallTime> time_if_readable(std::string_view text) {
  const auto time = parse_rfc3339(text);
  return time.ok() ? std::optional<WallTime>(*time) : std::nullopt;
}

/// Keys end as 2027-01-16T03-00-00Z-7ec464ae.snap.
std::optional<WallTime> window_in_key(std::string_view key) {
  constexpr std::string_view kEnd = "2027-01-16T03-00-00Z-7ec464ae.snap";
  std::string time(key.substr(key.size() - std::min(key.size(), kEnd.size()), kEnd.find('Z') + 1));
  std::replace(std::ranges::find(time, 'T'), time.end(), '-', ':');
  return time_if_readable(time);
}

/// Up to when spec.restoreFrom has chosen among the snapshots under the cluster's own name. If it
/// read another store, it has not seen those that are newer than its snapshot.
std::optional<WallTime> chosen_by_restore_from(const Cluster& cluster) {
  if (backup_origin(cluster).empty()) {
    return std::nullopt;
  }
  const auto from = restore_from(cluster);
  const bool has_looked =
      !from || ((from->former == cluster.key || from->peer == cluster.key) &&
                is_same_store(from->target, object_at(cluster.spec, schema::kSpec.backup.target)));
  // The field may be edited afterwards, and that brings no data back.
  const auto other = backup_status(cluster).other_data;
  const bool has_missed = other && !other->newcomer;
  const std::string ignored = from ? from->ignore_newer : std::string();
  if ((has_looked && !has_missed) || ignored == kIgnoreAllNewer) {
    return initialized_since(cluster);
  }
  const auto restored = text_at(cluster.status, schema::kStatus.workload.restoreFrom.snapshotKey);
  return std::max(window_in_key(restored), window_in_key(ignored));
}

std::string about_other_data(const Cluster& cluster, const std::string& key) {
  return fmt::format(
      "{} To get that data back: kubectl baokeeper restore {} -n {} --key {} --wait",
      backup_origin(cluster).empty()
          ? "The store has backups of other data under this cluster's name, so this cluster may "
            "have begun again empty."
          : "The store has newer backups of this cluster than the snapshot that spec.restoreFrom "
            "has brought.",
      cluster.key.name,
      cluster.key.namespace_,
      key);
}

}  // namespace

bool needs_earlier_kit(const Cluster& cluster) {
  const auto other = backup_status(cluster).other_data;
  return other && !other->newcomer;
}

bool is_same_store(const Object& one, const Object& other) {
  return place_of_store(one) == place_of_store(other);
}

bool has_moved(const BackupStatus& backup, const Object& target) {
  const auto& latest = backup.latest_snapshot;
  return latest && !latest->target.empty() && !is_same_store(latest->target, target);
}

std::optional<WallTime> initialized_since(const Cluster& cluster) {
  const auto said = read_condition(cluster.status, condition::kInitialized);
  if (!cluster.initialized() || !said || said->status != ConditionStatus::True) {
    return std::nullopt;
  }
  // That time is of the operator's clock, which may be behind those that made the snapshots.
  const auto restored = text_at(cluster.status, schema::kStatus.workload.restoreFrom.snapshotKey);
  return std::max(time_if_readable(said->last_transition_time), window_in_key(restored));
}

std::optional<WallTime> other_data_acknowledged(const Cluster& cluster) {
  const auto by_person = time_if_readable(cluster.annotation(kAcknowledgeOtherDataAnnotation));
  return std::max(by_person, chosen_by_restore_from(cluster));
}

std::optional<Problem> other_data_problem(const Cluster& cluster) {
  if (!at(cluster.status, schema::kStatus.backup.otherData).is_object() ||
      !at(cluster.spec, schema::kSpec.backup).is_object()) {
    return std::nullopt;
  }
  const auto other = backup_status(cluster).other_data;
  if (!other || other_data_acknowledged(cluster) >= other->until) {
    return std::nullopt;
  }
  const WayOut look{Remedy::ListBackups, "", "", "To see what the store has"};
  WayOut acknowledge{
      Remedy::Annotate, std::string(kAcknowledgeOtherDataAnnotation), format_rfc3339(other->until)};
  if (other->newcomer) {
    acknowledge.when = "Once the other cluster is gone or has another prefix";
    return Problem{
        .reason = kBackupStoreShared,
        .message = fmt::format("Another cluster has stored snapshot {} under this cluster's name. "
                               "Give it another spec.backup.target.pathPrefix.",
                               other->key),
        .ways = {acknowledge, look}};
  }
  acknowledge.when = "Only to keep the present data instead";
  return Problem{.reason = kOtherDataInStore,
                 .message = about_other_data(cluster, other->key),
                 .ways = {look, acknowledge}};
}

std::optional<Problem> store_problem(const BackupStatus& backup, bool reported) {
  const auto& check = backup.store_check;
  if (!check || check->reason.empty()) {
    return std::nullopt;
  }
  const bool lasts = is_lasting_failure(check->reason.text()) ||
                     lacks_credentials({check->reason, {}, {}}) || check->failures > 1;
  if (!lasts && !reported) {
    return std::nullopt;
  }
  constexpr std::size_t kLongestCause = 200;
  return Problem{
      .reason = kBackupStoreUnusable,
      .message = fmt::format("The test of spec.backup.target failed with {}: {}",
                             check->reason,
                             abridged(as_sentence(check->message), kLongestCause)),
      .ways = is_stuck_job(check->reason)
                  ? ways_to_start_job(check->reason, {})
                  : std::vector<WayOut>{
                        {Remedy::EditSpec, "spec.backup.target", "", "If the field is wrong"},
                        {Remedy::Repair,
                         "",
                         "",
                         "Or repair the store or its Secret, and the operator tests again"}}};
}

}  // namespace baokeeper::api
