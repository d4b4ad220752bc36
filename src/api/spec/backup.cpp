#include "baokeeper/api/backup.hpp"

#include "../member_codec.hpp"

#include "baokeeper/api/program_image.hpp"
#include "baokeeper/api/status_tables.hpp"
#include "baokeeper/base/duration.hpp"

namespace baokeeper::api {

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

void describe(MemberTable& table, LatestSnapshot& latest) {
  const auto& key = schema::kBackupStatus.latestSnapshot;
  table.add(key.clusterID, latest.cluster_id, Write::Always);
  table.add(key.version, latest.version, Write::Always);
  table.add(key.size, latest.size, Write::Always);
  table.add(key.digest, latest.digest, Write::Always);
  table.add(key.sealKeyID, latest.seal_key_id);
  table.add(key.target, latest.target);
  table.require(!latest.digest.empty());
}

void describe(MemberTable& table, ActiveBackup& active) {
  const auto& key = schema::kBackupStatus.active;
  table.add(key.operationId, active.operation_id, Write::Always);
  table.add(key.type, active.type, Write::Always);
  table.add(key.key, active.key, Write::Always);
  table.add(key.job, active.job, Write::Always);
  table.add(key.startedAt, active.started_at, Write::Always);
  table.add(key.target, active.target);
  table.add(key.waitingReason, active.waiting_reason);
  table.add(key.waitingFor, active.waiting_for);
  table.require(!active.job.empty());
}

void describe(MemberTable& table, BlockedBackup& blocked) {
  const auto& key = schema::kBackupStatus.blocked;
  table.add(key.reason, blocked.reason, Write::Always);
  table.add(key.message, blocked.message, Write::Always);
  table.add(key.since, blocked.since, Write::Always);
  table.require(!blocked.reason.empty());
}

void describe(MemberTable& table, StoreCheck& check) {
  const auto& key = schema::kBackupStatus.storeCheck;
  table.add(key.inputs, check.inputs, Write::Always);
  table.add(key.secretVersion, check.secret_version);
  table.add(key.job, check.job);
  table.add(key.startedAt, check.started_at);
  table.add(key.finishedAt, check.finished_at);
  table.add(key.failures, check.failures);
  table.add(key.reason, check.reason);
  table.add(key.message, check.message);
  table.add(key.clusterID, check.cluster_id);
  table.add(key.wantsBackup, check.wants_backup);
  table.require(!check.inputs.empty());
}

void describe(MemberTable& table, OtherData& other) {
  const auto& key = schema::kBackupStatus.otherData;
  table.add(key.key, other.key, Write::Always);
  table.add(key.clusterID, other.cluster_id);
  table.add(key.until, other.until, Write::Always);
  table.add(key.newcomer, other.newcomer);
  table.require(!other.key.empty());
}

void describe(MemberTable& table, BackupStatus& backup) {
  const auto& key = schema::kBackupStatus;
  table.add(key.scheduleHash, backup.schedule_hash);
  table.add(key.nextScheduledBackup, backup.next_scheduled);
  table.add(key.lastAttemptTime, backup.last_attempt);
  table.add(key.lastAttemptScheduledTime, backup.last_attempt_scheduled);
  table.add(key.lastBackupTime, backup.last_backup);
  table.add(key.lastBackupName, backup.last_backup_name);
  table.add(key.retentionProblem, backup.retention_problem);
  table.add(key.lastBackupSize, backup.last_backup_size);
  table.add(key.lastBackupDuration, backup.last_backup_duration);
  table.add(key.latestSnapshot, backup.latest_snapshot);
  table.add(key.successfulBackups, backup.successful_backups);
  table.add(key.consecutiveFailures, backup.consecutive_failures);
  table.add(key.lastFailureReason, backup.last_failure_reason);
  table.add(key.lastFailureMessage, backup.last_failure_message);
  table.add(key.lastFailureTime, backup.last_failure);
  table.add(key.lastHandledManualTrigger, backup.last_handled_manual_trigger);
  table.add(key.active, backup.active);
  table.add(key.blocked, backup.blocked);
  table.add(key.storeCheck, backup.store_check);
  table.add(key.otherData, backup.other_data);
  table.add_group(key.restoreTest, backup.restore_test, describe);
}

BackupStatus backup_status(const Cluster& cluster) {
  return MemberTable::read<BackupStatus>(object_at(cluster.status, schema::kStatus.backup));
}

std::string BackupStatus::restore_test_key() const {
  return restore_test.active ? restore_test.active->key : std::string();
}

Object to_json(const BackupStatus& backup) { return MemberTable::write(backup); }

bool snapshots_before_upgrade(const Cluster& cluster, bool blue_green) {
  // The CRD has no default for either field, so a stored false is a person's word.
  const auto& any = schema::kSpec.upgrade.preUpgradeSnapshot;
  const auto& own = blue_green ? schema::kSpec.upgrade.blueGreen.preUpgradeSnapshot : any;
  const bool asked = flag_at(cluster.spec, any) || flag_at(cluster.spec, own);
  const bool declined = !flag_at(cluster.spec, any, true) || !flag_at(cluster.spec, own, true);
  return asked || (!declined && at(cluster.spec, schema::kSpec.backup).is_object());
}

std::string backup_role(const Cluster& cluster) {
  const auto wanted = trimmed(text_at(cluster.spec, schema::kSpec.backup.jwtAuthRole));
  if (!wanted.empty()) {
    return wanted;
  }
  const bool keeps_token = cluster.has_login_beside_root() &&
                           !text_at(cluster.spec, schema::kSpec.backup.tokenSecretRef.name).empty();
  return cluster.oidc() && !keeps_token ? "openbao-operator-backup" : "";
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
