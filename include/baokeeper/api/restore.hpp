// One OpenBaoRestore: a request to put one snapshot back, and how far it has come. Values only.
// Reading trusts no schema: a member of the wrong type reads as absent. Names and meaning of the
// fields are those of openbao.org/v1alpha1; spec never changes. status is owned by field manager
// baokeeper-operations, with one exception: submissionClaim is written by the Job itself, just
// before it sends the snapshot, so that it is sent at most once whatever else goes wrong.
#pragma once

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/store_target.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/reason.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

inline constexpr std::string_view kRestoreFinalizer = "openbao.org/openbaorestore-finalizer";
/// On the cluster: the id of the restore that holds it; nothing else manages it meanwhile.
inline constexpr std::string_view kRestoreHoldAnnotation = "openbao.org/restore-hold";
/// On the restore: "<uid>/Resume" or "<uid>/Abandon", a person's word after Unknown.
inline constexpr std::string_view kRestoreAcknowledgeAnnotation = "openbao.org/restore-acknowledge";
/// On the restore that a cluster's spec.restoreFrom makes: OpenBao's id of the empty data. The
/// restore replaces no other.
inline constexpr std::string_view kRestoreReplacesAnnotation = "openbao.org/restore-replaces";
inline constexpr std::string_view kRestoreComponent = "restore";
/// The lock's name for restores; its holder is restore_holder().
inline constexpr std::string_view kRestoreOperation = "Restore";

namespace condition {
// Of a restore.
inline constexpr std::string_view kRestoreComplete = "RestoreComplete";
inline constexpr std::string_view kRestoreConfigurationReady = "RestoreConfigurationReady";
inline constexpr std::string_view kRecoveryReleased = "RecoveryReleased";
inline constexpr Reason kOperationLockOverride = "OperationLockOverride";
}  // namespace condition

enum class RestorePhase { Pending, Validating, Running, Completed, Failed, Unknown };
/// How far the one run of a restore is known to have come. FollowThroughComplete is only read:
/// another operator of this API wrote it.
enum class ExecutionStage {
  Prepared,          // everything was checked
  Committed,         // the Job may exist from here on
  Created,           // the Job exists
  TerminalObserved,  // its end was seen
  FollowThroughComplete,
  Unknown,  // it may have run, and cannot be run again
};
enum class ExecutionResult { Succeeded, Failed };
enum class Disposition { Resume, Abandon };

std::string_view to_string(RestorePhase phase);
std::string_view to_string(ExecutionStage stage);
std::string_view to_string(ExecutionResult result);
std::string_view to_string(Disposition disposition);

/// spec.source.select, with its defaults.
struct SnapshotSelection {
  ClusterKey cluster;
  std::optional<WallTime> before;
  std::optional<ClusterKey> peer{};  // the other site, whose snapshots count too

  bool operator==(const SnapshotSelection&) const = default;
};

/// spec.source.
struct RestoreSource {
  StoreTarget target;
  std::string key;
  // What the snapshot must be; empty or 0 = anything.
  std::string expected_digest;
  std::int64_t expected_size = 0;
  std::int64_t largest_size = 0;  // maxSnapshotSizeBytes
  std::string expected_cluster_id;
  std::string expected_version;
  std::optional<SnapshotSelection> select{};  // instead of `key`

  /// The key, or "the latest snapshot of ns/name" and the like. It never changes.
  std::string description() const;

  bool operator==(const RestoreSource&) const = default;
};

/// status.execution.
struct RestoreExecution {
  std::string operation_id;  // UID of the restore
  ExecutionStage stage = ExecutionStage::Unknown;
  std::string target_uid;  // of the cluster
  std::string job_name;
  std::string job_uid;
  std::optional<WallTime> prepared_at;
  std::optional<WallTime> committed_at;
  std::optional<WallTime> created_at;
  std::optional<ExecutionResult> result;  // terminalResult
  std::optional<WallTime> terminal_observed_at;
  std::optional<WallTime> follow_through_completed_at;

  bool operator==(const RestoreExecution&) const = default;
};

/// status.submissionClaim: which pod of the Job sends which bytes to which server.
struct SubmissionClaim {
  std::string pod_uid;
  std::string target_pod_name;
  std::string target_pod_uid;
  std::string target_pod_ip;
  std::string target_container_id;
  std::string digest;  // "sha256:" and 64 hex digits
  std::int64_t size = 0;
  WallTime claimed_at{};
  std::string target_cluster_id;  // OpenBao's own, before the restore; "" = not told
  // Only with source.select.
  std::string key{};
  std::optional<WallTime> taken_at{};
  std::string recovery_login{};  // only for a cluster's spec.restoreFrom

  bool operator==(const SubmissionClaim&) const = default;
};

/// One pod in status.restart.pods, as it was before the restart.
struct RestartedPod {
  std::string name;
  std::string uid;
  std::string stateful_set_uid;

  bool operator==(const RestartedPod&) const = default;
};

/// status.restart: every server is replaced, because a person chose Resume, or because the servers
/// have got the data of another cluster.
struct RestoreRestart {
  std::vector<RestartedPod> pods;
  std::optional<WallTime> completed_at;

  bool operator==(const RestoreRestart&) const = default;
};

/// status.target: the new cluster of a restore with clusterTemplate; see restore_target.hpp.
struct RestoreTarget {
  WallTime reserved_at{};            // from here on it may exist
  std::string uid;                   // of the OpenBaoCluster: it was seen
  std::string data_claim_uid;        // dataPVCUID
  std::string bootstrap_cluster_id;  // it was up, and empty
  std::optional<WallTime> applied_at;
  std::string cleanup;  // Pending, Complete, Failed; empty where nothing is to be deleted yet

  bool operator==(const RestoreTarget&) const = default;
};

/// status.undo: how the data from before the restore comes back.
struct RestoreUndo {
  std::optional<UpgradeSnapshot> snapshot{};
  Object target{};            // spec.backup.target, where that snapshot goes
  std::string unavailable{};  // why there is none, as the end of a sentence
  std::string copy_of{};      // the original, if this restore ends the isolation of a copy

  bool is_stored() const { return snapshot && snapshot->completed_at; }

  bool operator==(const RestoreUndo&) const = default;
};

struct RestoreStatus {
  std::optional<RestorePhase> phase;  // absent or unknown: nothing was done
  std::string message;
  std::optional<WallTime> start_time;
  std::optional<WallTime> completion_time;
  std::string snapshot_key;
  std::int64_t snapshot_size = 0;
  std::optional<RestoreExecution> execution;
  std::optional<SubmissionClaim> submission_claim;
  std::optional<RestoreRestart> restart;
  std::optional<RestoreTarget> target;
  std::optional<Disposition> administrator_disposition;
  std::vector<Condition> conditions;
  std::optional<WallTime> snapshot_time{};
  std::string missing_seal_key_id{};
  std::string readable_snapshot_key{};
  Reason failure_reason{};
  std::optional<RestoreUndo> undo{};

  /// Completed or Failed: nothing is ever done about it again.
  bool finished() const;

  bool operator==(const RestoreStatus&) const = default;
};

struct Restore {
  ClusterKey key;
  std::string uid;
  std::string resource_version;
  std::int64_t generation = 0;
  bool deleting = false;
  std::vector<std::string> finalizers;
  std::map<std::string, std::string> annotations;
  Object spec;
  RestoreStatus status;

  /// spec.cluster, in the restore's own namespace.
  ClusterKey cluster() const;
  RestoreSource source() const;
  /// The server does not look whether its seal fits, and unhealthy clusters are restored too.
  bool force() const;
  bool override_lock() const;
  /// spec.clusterTemplate is there: it restores into a cluster that it makes.
  bool fresh() const;
  /// The id of the empty data that it replaces, where a cluster's spec.restoreFrom made it; else
  /// "".
  std::string replaces() const;
  /// That cluster goes when the restore is over.
  bool disposable() const;
  std::chrono::seconds cleanup_after() const;
  /// spec.serviceAccountName: an account of somebody else that the Job runs as; "" = the operator
  /// makes one.
  std::string given_account() const;
  /// The server is not asked whether its seal fits: force, into a cluster that has data to lose
  /// anyway. A new one has the right key or is of no use, so there the server looks.
  bool skips_seal_check() const;
  /// A Disposable cluster may still be there, and nobody has taken it over.
  bool owes_cleanup() const;
  bool has_finalizer(std::string_view finalizer) const;
  /// Nothing more will be done but to let go of the cluster: it is finished, or a person took over
  /// what could not be known and that has been done.
  bool settled() const;
  /// What a person said of this very restore; nothing where the word is of another one, or none.
  std::optional<Disposition> acknowledged() const;
};

/// Reads an OpenBaoRestore of any shape. Malformed only without metadata.name or
/// metadata.namespace; never throws.
Result<Restore> parse_restore(Object object);

/// status without submissionClaim, which is not ours to write; members that are empty are left out.
Object to_json(const RestoreStatus& status);
Object to_json(const SubmissionClaim& claim);

/// "openbaorestore/<name>".
std::string restore_holder(const Restore& restore);

/// The JWT role that the Job logs in with: the restore's own, else the one that self-initialisation
/// makes (cluster's spec.restore.jwtAuthRole, or its usual name); "" when there is neither.
std::string restore_role(const Restore& restore, const Cluster& cluster);
/// The Secret whose token it uses without a role; "" with one.
std::string restore_token_secret(const Restore& restore, const Cluster& cluster);
/// spec.image, else the cluster's spec.backup.image, where it is one of ours; else
/// `operator_image`.
std::string restore_image(const Restore& restore,
                          const Cluster& cluster,
                          std::string_view operator_image);

/// What in the object cannot work, in its order, whatever the cluster is like.
std::vector<FieldProblem> validate(const Restore& restore);

/// What is accepted but stands for something else here; as of a cluster.
std::vector<FieldProblem> notices(const Restore& restore);

/// What the table of activity.hpp says of this restore, apart from the lock.
std::optional<Blocker> restore_blocker(const Restore& restore, const Cluster& cluster);
/// Why this restore may not begin on this cluster as it is: no cluster, no login, or a refusal of
/// that table. Some yield to spec.force, and say so.
std::vector<FieldProblem> restore_obstacles(const Restore& restore, const Cluster* cluster);

}  // namespace baokeeper::api
