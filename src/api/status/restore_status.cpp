// status of an OpenBaoRestore, both ways.

#include "restore_status.hpp"

#include "../member_codec.hpp"

#include "baokeeper/api/status_tables.hpp"

#include <array>

namespace baokeeper::api {
namespace {

constexpr std::array<std::pair<std::string_view, RestorePhase>, 6> kRestorePhases{{
    {"Pending", RestorePhase::Pending},
    {"Validating", RestorePhase::Validating},
    {"Running", RestorePhase::Running},
    {"Completed", RestorePhase::Completed},
    {"Failed", RestorePhase::Failed},
    {"Unknown", RestorePhase::Unknown},
}};
constexpr std::array<std::pair<std::string_view, ExecutionStage>, 6> kExecutionStages{{
    {"Prepared", ExecutionStage::Prepared},
    {"Committed", ExecutionStage::Committed},
    {"Created", ExecutionStage::Created},
    {"TerminalObserved", ExecutionStage::TerminalObserved},
    {"FollowThroughComplete", ExecutionStage::FollowThroughComplete},
    {"Unknown", ExecutionStage::Unknown},
}};
constexpr std::array<std::pair<std::string_view, ExecutionResult>, 2> kResults{{
    {"Succeeded", ExecutionResult::Succeeded},
    {"Failed", ExecutionResult::Failed},
}};
constexpr std::array<std::pair<std::string_view, Disposition>, 2> kDispositions{{
    {"Resume", Disposition::Resume},
    {"Abandon", Disposition::Abandon},
}};

}  // namespace

std::string_view to_string(RestorePhase phase) { return name_of(kRestorePhases, phase); }
std::string_view to_string(ExecutionStage stage) { return name_of(kExecutionStages, stage); }
std::string_view to_string(ExecutionResult result) { return name_of(kResults, result); }
std::string_view to_string(Disposition disposition) { return name_of(kDispositions, disposition); }

std::optional<Disposition> parse_disposition(std::string_view text) {
  return find_value(kDispositions, text);
}

bool RestoreStatus::finished() const {
  return phase == RestorePhase::Completed || phase == RestorePhase::Failed;
}

/// Nothing is required: whatever its stage is, an execution means that a run may have begun.
void describe(MemberTable& table, RestoreExecution& execution) {
  const auto& key = schema::kRestoreStatus.execution;
  table.add(key.operationID, execution.operation_id, Write::Always);
  table.add_named(key.stage, execution.stage, kExecutionStages);
  table.add(key.jobName, execution.job_name, Write::Always);
  table.add(key.targetUID, execution.target_uid);
  table.add(key.jobUID, execution.job_uid);
  table.add(key.preparedAt, execution.prepared_at);
  table.add(key.committedAt, execution.committed_at);
  table.add(key.createdAt, execution.created_at);
  table.add_named(key.terminalResult, execution.result, kResults);
  table.add(key.terminalObservedAt, execution.terminal_observed_at);
  table.add(key.followThroughCompletedAt, execution.follow_through_completed_at);
}

void describe(MemberTable& table, SubmissionClaim& claim) {
  const auto& key = schema::kRestoreStatus.submissionClaim;
  table.add(key.podUID, claim.pod_uid, Write::Always);
  table.add(key.targetPodName, claim.target_pod_name, Write::Always);
  table.add(key.targetPodUID, claim.target_pod_uid, Write::Always);
  table.add(key.targetPodIP, claim.target_pod_ip, Write::Always);
  table.add(key.targetContainerID, claim.target_container_id, Write::Always);
  table.add(key.digest, claim.digest, Write::Always);
  table.add(key.size, claim.size, Write::Always);
  table.add(key.claimedAt, claim.claimed_at);
  table.add(key.targetClusterID, claim.target_cluster_id);
  table.add(key.key, claim.key);
  table.add(key.takenAt, claim.taken_at);
  table.add(key.recoveryLogin, claim.recovery_login);
}

void describe(MemberTable& table, RestartedPod& pod) {
  const auto& key = schema::kRestoreStatusRestartPodsItem;
  table.add(key.name, pod.name, Write::Always);
  table.add(key.uid, pod.uid, Write::Always);
  table.add(key.statefulSetUID, pod.stateful_set_uid, Write::Always);
}

void describe(MemberTable& table, RestoreRestart& restart) {
  const auto& key = schema::kRestoreStatus.restart;
  table.add(key.pods, restart.pods, Write::Always);
  table.add(key.completedAt, restart.completed_at);
}

void describe(MemberTable& table, RestoreTarget& target) {
  const auto& key = schema::kRestoreStatus.target;
  table.add(key.reservedAt, target.reserved_at);
  table.add(key.uid, target.uid);
  table.add(key.dataPVCUID, target.data_claim_uid);
  table.add(key.bootstrapClusterID, target.bootstrap_cluster_id);
  table.add(key.appliedAt, target.applied_at);
  table.add(key.cleanup, target.cleanup);
}

void describe(MemberTable& table, RestoreUndo& undo) {
  const auto& key = schema::kRestoreStatus.undo;
  table.add(key.snapshot, undo.snapshot);
  table.add(key.target, undo.target);
  table.add(key.copyOf, undo.copy_of);
  table.add(key.unavailable, undo.unavailable);
}

void describe(MemberTable& table, RestoreStatus& status) {
  const auto& key = schema::kRestoreStatus;
  table.add_named(key.phase, status.phase, kRestorePhases);
  table.add(key.message, status.message);
  table.add(key.startTime, status.start_time);
  table.add(key.completionTime, status.completion_time);
  table.add(key.snapshotKey, status.snapshot_key);
  table.add(key.snapshotTime, status.snapshot_time);
  table.add(key.failureReason, status.failure_reason);
  table.add(key.missingSealKeyID, status.missing_seal_key_id);
  table.add(key.readableSnapshotKey, status.readable_snapshot_key);
  table.add(key.snapshotSize, status.snapshot_size);
  table.add(key.undo, status.undo);
  table.add(key.execution, status.execution);
  table.add(key.submissionClaim, status.submission_claim, Write::Never);  // the Job writes it
  table.add(key.restart, status.restart);
  table.add(key.target, status.target);
  table.add_named(key.administratorDisposition, status.administrator_disposition, kDispositions);
  add_conditions(table, key.conditions, status.conditions);
}

RestoreStatus parse_restore_status(const Object& status) {
  return MemberTable::read<RestoreStatus>(status);
}

Object to_json(const RestoreStatus& status) { return MemberTable::write(status); }

Object to_json(const SubmissionClaim& claim) { return MemberTable::write(claim); }

}  // namespace baokeeper::api
