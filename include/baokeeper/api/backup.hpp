// spec.backup and status.backup of an OpenBaoCluster. Values only; status.backup is owned by field
// manager baokeeper-operations. Reading trusts no schema: a member of the wrong type reads as
// absent. Times have whole seconds, as Kubernetes writes them.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/restore_test.hpp"
#include "baokeeper/api/store_target.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/reason.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// The lock's names for backups.
inline constexpr std::string_view kBackupOperation = "Backup";
inline constexpr std::string_view kBackupHolder = "openbaocluster/backup";

/// On the cluster: a value that was not acted on yet asks for a backup now.
inline constexpr std::string_view kTriggerBackupAnnotation = "openbao.org/trigger-backup";
/// On Jobs and their pods: "scheduled", "manual", "pre-upgrade" or "pre-restore".
inline constexpr std::string_view kBackupTypeLabel = "openbao.org/backup-type";
/// On Jobs: the key that the snapshot gets.
inline constexpr std::string_view kBackupKeyAnnotation = "openbao.org/backup-key";
inline constexpr std::string_view kBackupComponent = "backup";

/// Less between two backups is refused, and less than the second is told.
inline constexpr std::chrono::minutes kShortestBackupInterval{15};
inline constexpr std::chrono::minutes kAdvisedBackupInterval{60};

struct BackupSpec {
  std::string schedule;
  std::optional<std::chrono::seconds> starting_deadline;  // how late a window may be used
  StoreTarget target;
  std::int64_t max_count = 0;                   // 0: any number
  std::optional<std::chrono::seconds> max_age;  // none: any age

  bool operator==(const BackupSpec&) const = default;
};

/// status.backup.latestSnapshot.
struct LatestSnapshot {
  std::string cluster_id;
  std::string version;
  std::int64_t size = 0;
  std::string digest;
  std::string seal_key_id{};  // "" where the snapshot does not say
  Object target{};            // spec.backup.target of that time; empty where that is not known

  bool operator==(const LatestSnapshot&) const = default;
};

/// status.backup.active: the backup that runs.
struct ActiveBackup {
  std::string operation_id;  // 8 hex digits
  std::string type;          // value of kBackupTypeLabel
  std::string key;
  std::string job;
  WallTime started_at{};
  Object target{};          // spec.backup.target
  Reason waiting_reason{};  // why the Job's pod does not start
  std::string waiting_for{};

  bool operator==(const ActiveBackup&) const = default;
};

/// status.backup.storeCheck: the last test of spec.backup.target.
struct StoreCheck {
  std::string inputs;  // a hash of the settings
  std::string secret_version;
  std::string job;  // "" while none runs
  std::optional<WallTime> started_at;
  std::optional<WallTime> finished_at;
  int failures = 0;  // in a row
  Reason reason;
  std::string message;
  bool wants_backup = false;
  std::string cluster_id{};  // of the data at the last test that passed

  bool operator==(const StoreCheck&) const = default;
};

/// status.backup.otherData: what the store has under the cluster's name, and is not of its data.
struct OtherData {
  std::string key;
  std::string cluster_id;  // "" without a manifest
  WallTime until{};        // of the newest snapshot of any other data
  bool newcomer = false;   // this cluster's data was there first

  bool operator==(const OtherData&) const = default;
};

/// The reason of backups and restore tests that wait for a field of theirs to be corrected.
inline constexpr Reason kBackupFieldRefused = "SpecRefused";

/// status.backup.blocked: why one that is due does not begin.
struct BlockedBackup {
  Reason reason;
  std::string message;  // a sentence
  WallTime since{};

  bool operator==(const BlockedBackup&) const = default;
};

struct BackupStatus {
  std::string schedule_hash;                       // what next_scheduled was reckoned from
  std::optional<WallTime> next_scheduled;          // nextScheduledBackup
  std::optional<WallTime> last_attempt;            // lastAttemptTime
  std::optional<WallTime> last_attempt_scheduled;  // lastAttemptScheduledTime: its window
  std::optional<WallTime> last_backup;             // lastBackupTime
  std::string last_backup_name;                    // the key
  std::int64_t last_backup_size = 0;
  std::string last_backup_duration;  // "12s"
  std::optional<LatestSnapshot> latest_snapshot;
  std::int64_t successful_backups = 0;
  int consecutive_failures = 0;
  std::string last_failure_reason;  // CamelCase
  std::string last_failure_message;
  std::string retention_problem;         // of the last good backup
  std::optional<WallTime> last_failure;  // lastFailureTime
  std::string last_handled_manual_trigger;
  std::optional<ActiveBackup> active;
  std::optional<BlockedBackup> blocked;
  RestoreTestStatus restore_test;
  std::optional<StoreCheck> store_check{};
  std::optional<OtherData> other_data{};

  /// Object key of the snapshot that a restore test reads; "" where none runs.
  std::string restore_test_key() const;

  bool operator==(const BackupStatus&) const = default;
};

/// spec.backup; nothing where there is none.
std::optional<BackupSpec> backup_spec(const Cluster& cluster);

/// Whether an upgrade of that strategy takes a snapshot first: with spec.backup it does, unless
/// preUpgradeSnapshot declines it.
bool snapshots_before_upgrade(const Cluster& cluster, bool blue_green);

/// status.backup; an empty one where there is none.
BackupStatus backup_status(const Cluster& cluster);
/// What the manager applies; members that are empty are left out.
Object to_json(const BackupStatus& backup);

/// The JWT role that backup Jobs log in with: spec.backup.jwtAuthRole, else the one that
/// self-initialisation makes; "" when there is neither.
std::string backup_role(const Cluster& cluster);
/// The Secret whose token they use without a role: spec.backup.tokenSecretRef.name; "" with a role.
std::string backup_token_secret(const Cluster& cluster);
/// The image of backup Jobs: spec.backup.image where it is one of ours, else `operator_image`.
std::string backup_image(const Cluster& cluster, std::string_view operator_image);
/// The value of the annotation that asks for a backup, where it was not acted on yet; else "".
std::string manual_trigger(const Cluster& cluster);

}  // namespace baokeeper::api
