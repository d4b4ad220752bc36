// What has become of a snapshot Job, of a backup or of the gate before an upgrade: read from the
// store or from the API server, and judged. Pure but for reading the store.
#pragma once

#include "../job/job_reading.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/job/snapshot_report.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/resources/backup_job.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations {

/// How long a Job may take to get its container running.
inline constexpr std::chrono::minutes kSnapshotStartPatience{10};

struct SnapshotJobReading {
  JobReading job;
  std::optional<job::SnapshotReport> report;  // where it is of this very operation
  bool outdated = false;                      // it is stuck, and spec was edited since it was made

  /// It has ended and its words were not read: the Job may be known before the end of its pod is.
  bool lacks_words() const { return job.over() && !report; }
};

/// `job`: null where there is none; `created`: its creation was answered to this process.
SnapshotJobReading read_snapshot_job(const api::Cluster& cluster,
                                     const resources::SnapshotOrder& order,
                                     bool created,
                                     const kube::Object* job,
                                     const std::vector<kube::Object>& pods);

/// The same, of what `store` has.
SnapshotJobReading read_stored_snapshot_job(const kube::Store& store,
                                            const api::Cluster& cluster,
                                            const resources::SnapshotOrder& order,
                                            bool created);

/// What to make of it. Absent: it is to be made, also in place of an outdated one. Stuck: it does
/// not get to run, so far; give it up after kSnapshotStartPatience. Succeeded: the report is right.
struct SnapshotVerdict {
  enum class Kind { Absent, Running, Stuck, Succeeded, Failed };
  Kind kind = Kind::Absent;
  Reason reason;        // CamelCase; "" for Absent and Succeeded
  std::string message;  // a sentence
};

SnapshotVerdict judge_snapshot(const resources::SnapshotOrder& order,
                               const SnapshotJobReading& reading);

/// What is said of a Job that was Stuck for too long.
std::string given_up(const SnapshotVerdict& stuck);

}  // namespace baokeeper::operations
