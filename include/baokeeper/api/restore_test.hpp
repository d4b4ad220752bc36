// spec.backup.restoreTest and status.backup.restoreTest of an OpenBaoCluster: now and then the
// newest snapshot is restored into a cluster that lives as long as the test, so that a backup is
// known to be one. Values only; the status is part of status.backup and owned with it. Reading
// trusts no schema: a member of the wrong type reads as absent.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/reason.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// On the OpenBaoRestore of a test, and on the Secret with its seal key: "<namespace>/<name>/<uid>"
/// of the cluster whose snapshot it is.
inline constexpr std::string_view kRestoreTestOfAnnotation = "openbao.org/restore-test-of";
/// On a Namespace: the namespaces, separated by commas, whose clusters may test their snapshots in
/// it; "*" means every one.
inline constexpr std::string_view kRestoreTestsFromAnnotation = "openbao.org/restore-tests-from";

/// The only condition in status.backup.restoreTest.conditions.
inline constexpr std::string_view kRestoreTestPassed = "Passed";

struct RestoreTestSpec {
  std::string schedule;            // "" where every_backups counts
  std::int64_t every_backups = 0;  // everySuccessfulBackups; 0 where the schedule counts
  std::string namespace_;
  std::string credentials_secret;  // in that namespace, as backup.target names its own; "" = none
  std::string account;             // serviceAccountName, in that namespace; "" = one is made
  std::chrono::seconds cleanup_after{0};
  std::int64_t largest_size = 0;  // maxSnapshotSizeBytes; 0: any
  Object target;                  // of the restore: backup.target with the identity of the test
  Object cluster_template;        // clusterTemplate, as it is
  std::string version;            // of the template; "" = that of each snapshot
  std::string image;              // of the template; "" = the one of the version
  bool static_seal = true;        // of the template: the copy needs the cluster's own key

  bool operator==(const RestoreTestSpec&) const = default;
};

/// status.backup.restoreTest.active: the test that runs, and all that it has to be told to go on.
struct ActiveRestoreTest {
  std::string namespace_;
  std::string name;  // of the OpenBaoRestore, and of the cluster that it makes
  std::string uid;   // of the OpenBaoRestore; "" before it is known to exist
  std::string key;   // of the snapshot
  std::string digest;
  std::int64_t size = 0;
  std::string cluster_id;
  std::string version;
  WallTime started_at{};
  std::string seal_key_id{};  // of the snapshot; "" where it does not say

  bool operator==(const ActiveRestoreTest&) const = default;
};

/// status.backup.restoreTest.last: the test whose outcome is known. While that of the active one
/// is, what is left of it is cleared away.
struct LastRestoreTest {
  std::string name;
  std::string namespace_;
  std::string key;
  std::string digest;
  bool passed = false;
  Reason reason;
  std::string message;  // a sentence
  WallTime finished_at{};

  bool operator==(const LastRestoreTest&) const = default;
};

struct RestoreTestStatus {
  std::optional<ActiveRestoreTest> active;
  std::optional<LastRestoreTest> last;
  std::optional<WallTime> last_success;    // lastSuccessTime
  std::optional<WallTime> last_scheduled;  // lastScheduledAt
  std::int64_t last_backup_count = 0;      // successfulBackups when one was last started
  std::string schedule_hash;               // what next_scheduled was reckoned from
  std::optional<WallTime> next_scheduled;  // nextScheduledTest
  std::vector<Condition> conditions;

  bool operator==(const RestoreTestStatus&) const = default;
};

/// spec.backup.restoreTest; nothing where there is none.
std::optional<RestoreTestSpec> restore_test_spec(const Cluster& cluster);

/// Reads the object at "restoreTest" of status.backup.
RestoreTestStatus restore_test_status(const Object& from);
/// What the manager applies; members that are empty are left out.
Object to_json(const RestoreTestStatus& test);

/// The value of kRestoreTestOfAnnotation for a cluster.
std::string restore_test_of(const ClusterKey& cluster, std::string_view uid);

}  // namespace baokeeper::api
