#include "baokeeper/api/backup.hpp"

#include "../member_codec.hpp"

#include "baokeeper/api/program_image.hpp"
#include "baokeeper/base/duration.hpp"

namespace baokeeper::api {
namespace {

using kube::object_at;

std::optional<LatestSnapshot> latest_snapshot(const Object& from) {
  LatestSnapshot latest{.cluster_id = text(from, "clusterID"),
                        .version = text(from, "version"),
                        .size = count(from, "size"),
                        .digest = text(from, "digest")};
  return latest.digest.empty() ? std::nullopt : std::optional(std::move(latest));
}

std::optional<ActiveBackup> active_backup(const Object& from) {
  ActiveBackup active{.operation_id = text(from, "operationId"),
                      .type = text(from, "type"),
                      .key = text(from, "key"),
                      .job = text(from, "job"),
                      .started_at = time(from, "startedAt").value_or(WallTime{})};
  return active.job.empty() ? std::nullopt : std::optional(std::move(active));
}

std::optional<BlockedBackup> blocked_backup(const Object& from) {
  BlockedBackup blocked{.reason = Reason::from_text(text(from, "reason")),
                        .message = text(from, "message"),
                        .since = time(from, "since").value_or(WallTime{})};
  return blocked.reason.empty() ? std::nullopt : std::optional(std::move(blocked));
}

}  // namespace

std::optional<BackupSpec> backup_spec(const Cluster& cluster) {
  if (!at(cluster.spec, schema::kSpec.backup).is_object()) {
    return std::nullopt;
  }
  const Object& from = object_at(cluster.spec, schema::kSpec.backup);
  BackupSpec spec{.schedule = trimmed(text_at(from, schema::kBackup.schedule)),
                  .target = store_target(object_at(from, schema::kBackup.target)),
                  .max_count = count(from, schema::kBackup.retention.maxCount)};
  if (const auto deadline = count(from, schema::kBackup.startingDeadlineSeconds); deadline > 0) {
    spec.starting_deadline = std::chrono::seconds(deadline);
  }
  const auto age = parse_duration(text_at(from, schema::kBackup.retention.maxAge));
  if (age.ok() && age->count() > 0) {
    spec.max_age = std::chrono::ceil<std::chrono::seconds>(*age);
  }
  return spec;
}

BackupStatus backup_status(const Cluster& cluster) {
  const Object& from = object_at(cluster.status, {"backup"});
  return {.schedule_hash = text(from, "scheduleHash"),
          .next_scheduled = time(from, "nextScheduledBackup"),
          .last_attempt = time(from, "lastAttemptTime"),
          .last_attempt_scheduled = time(from, "lastAttemptScheduledTime"),
          .last_backup = time(from, "lastBackupTime"),
          .last_backup_name = text(from, "lastBackupName"),
          .last_backup_size = count(from, "lastBackupSize"),
          .last_backup_duration = text(from, "lastBackupDuration"),
          .latest_snapshot = latest_snapshot(object_at(from, {"latestSnapshot"})),
          .successful_backups = count(from, "successfulBackups"),
          .consecutive_failures = small_count(from, "consecutiveFailures"),
          .last_failure_reason = text(from, "lastFailureReason"),
          .last_failure_message = text(from, "lastFailureMessage"),
          .last_failure = time(from, "lastFailureTime"),
          .last_handled_manual_trigger = text(from, "lastHandledManualTrigger"),
          .active = active_backup(object_at(from, {"active"})),
          .blocked = blocked_backup(object_at(from, {"blocked"})),
          .restore_test = restore_test_status(object_at(from, {"restoreTest"}))};
}

std::string BackupStatus::restore_test_key() const {
  return restore_test.active ? restore_test.active->key : std::string();
}

Object to_json(const BackupStatus& backup) {
  Object object;
  put(object, "scheduleHash", backup.schedule_hash);
  put(object, "nextScheduledBackup", backup.next_scheduled);
  put(object, "lastAttemptTime", backup.last_attempt);
  put(object, "lastAttemptScheduledTime", backup.last_attempt_scheduled);
  put(object, "lastBackupTime", backup.last_backup);
  put(object, "lastBackupName", backup.last_backup_name);
  put(object, "lastBackupSize", backup.last_backup_size);
  put(object, "lastBackupDuration", backup.last_backup_duration);
  if (const auto& latest = backup.latest_snapshot) {
    object["latestSnapshot"] = Object{{"clusterID", latest->cluster_id},
                                      {"version", latest->version},
                                      {"size", latest->size},
                                      {"digest", latest->digest}};
  }
  put(object, "successfulBackups", backup.successful_backups);
  put(object, "consecutiveFailures", static_cast<std::int64_t>(backup.consecutive_failures));
  put(object, "lastFailureReason", backup.last_failure_reason);
  put(object, "lastFailureMessage", backup.last_failure_message);
  put(object, "lastFailureTime", backup.last_failure);
  put(object, "lastHandledManualTrigger", backup.last_handled_manual_trigger);
  if (const auto& active = backup.active) {
    object["active"] = Object{{"operationId", active->operation_id},
                              {"type", active->type},
                              {"key", active->key},
                              {"job", active->job},
                              {"startedAt", format_rfc3339(active->started_at)}};
  }
  if (const auto& blocked = backup.blocked) {
    object["blocked"] = Object{{"reason", blocked->reason},
                               {"message", blocked->message},
                               {"since", format_rfc3339(blocked->since)}};
  }
  if (Object test = to_json(backup.restore_test); !test.empty()) {
    object["restoreTest"] = std::move(test);
  }
  return object;
}

std::string backup_role(const Cluster& cluster) {
  const auto wanted = trimmed(text_at(cluster.spec, schema::kSpec.backup.jwtAuthRole));
  if (!wanted.empty()) {
    return wanted;
  }
  return cluster.oidc() ? "openbao-operator-backup" : "";
}

std::string backup_token_secret(const Cluster& cluster) {
  return backup_role(cluster).empty()
             ? trimmed(text_at(cluster.spec, schema::kSpec.backup.tokenSecretRef.name))
             : "";
}

std::string backup_image(const Cluster& cluster, std::string_view operator_image) {
  return program_image_or(text_at(cluster.spec, schema::kSpec.backup.image), operator_image);
}

std::string manual_trigger(const Cluster& cluster) {
  const auto asked = cluster.annotation(kTriggerBackupAnnotation);
  return asked == backup_status(cluster).last_handled_manual_trigger ? std::string()
                                                                     : std::string(asked);
}

}  // namespace baokeeper::api
