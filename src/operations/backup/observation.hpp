// What a decision about a cluster's backups reads, of one moment: values only. Decisions read this
// and the record (../record.hpp) and nothing else.
#pragma once

#include "../lock/decide.hpp"
#include "../snapshot/ask_snapshot.hpp"
#include "../snapshot/snapshot_job_reading.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/backup.hpp"

#include <optional>
#include <string>

namespace baokeeper::operations::backup {

using api::WallTime;

/// Restores of the cluster that have not ended. What could not be read may be one.
struct RestoreView {
  enum class State { None, Active, Unknown };
  State state = State::Unknown;
  std::string name;

  bool operator==(const RestoreView&) const = default;
};

/// The Job that takes the snapshot before an upgrade.
struct UpgradeJob {
  WallTime started_at{};
  SnapshotVerdict verdict;
};

struct Observation {
  std::string namespace_;
  std::string cluster;
  std::string cluster_uid;
  WallTime now{};
  bool deleting = false;
  bool paused = false;
  bool initialized = false;
  bool initializing = false;  // status.phase
  std::string refused_field;  // why a field that backups need is refused; "" = none is
  bool spec_refused = false;  // for any field, so that no upgrade goes on
  std::string unverified;     // why the image of the Job may not run yet; "" = it may
  std::optional<api::BackupSpec> spec;
  kube::Object target;  // of spec, as it is written
  std::string trigger;  // a value of the annotation that was not acted on
  bool can_log_in = false;
  std::optional<api::Blocker> blocker;  // what a backup waits for, apart from the lock
  RestoreView restore;
  /// Asked only when a backup is due.
  std::optional<SecretTrouble> secret;
  lock::Existence lock_holder = lock::Existence::Unknown;
  /// An unfinished backup Job of the cluster that this record knows nothing of: of the operator
  /// before this one.
  std::string other_job;
  /// Of the backup that runs.
  SnapshotJobReading snapshot;
  std::optional<UpgradeJob> upgrade_job;
};

}  // namespace baokeeper::operations::backup
