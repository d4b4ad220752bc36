// status of an OpenBaoRestore, both ways.

#include "restore_status.hpp"

#include "../member_codec.hpp"

#include <array>

namespace baokeeper::api {
namespace {

using kube::object_at;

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

std::optional<RestoreExecution> read_execution(const Object& status) {
  if (!kube::at(status, {"execution"}).is_object()) {
    return std::nullopt;
  }
  const Object& from = object_at(status, {"execution"});
  // Whatever it says of its stage, that there is one means that a run may have begun.
  return RestoreExecution{
      .operation_id = text(from, "operationID"),
      .stage = find_value(kExecutionStages, text(from, "stage")).value_or(ExecutionStage::Unknown),
      .target_uid = text(from, "targetUID"),
      .job_name = text(from, "jobName"),
      .job_uid = text(from, "jobUID"),
      .prepared_at = time(from, "preparedAt"),
      .committed_at = time(from, "committedAt"),
      .created_at = time(from, "createdAt"),
      .result = find_value(kResults, text(from, "terminalResult")),
      .terminal_observed_at = time(from, "terminalObservedAt"),
      .follow_through_completed_at = time(from, "followThroughCompletedAt")};
}

std::optional<SubmissionClaim> read_claim(const Object& status) {
  if (!kube::at(status, {"submissionClaim"}).is_object()) {
    return std::nullopt;
  }
  const Object& from = object_at(status, {"submissionClaim"});
  return SubmissionClaim{.pod_uid = text(from, "podUID"),
                         .target_pod_name = text(from, "targetPodName"),
                         .target_pod_uid = text(from, "targetPodUID"),
                         .target_pod_ip = text(from, "targetPodIP"),
                         .target_container_id = text(from, "targetContainerID"),
                         .digest = text(from, "digest"),
                         .size = count(from, "size"),
                         .claimed_at = time(from, "claimedAt").value_or(WallTime{}),
                         .target_cluster_id = text(from, "targetClusterID")};
}

std::optional<RestoreRestart> read_restart(const Object& status) {
  if (!kube::at(status, {"restart"}).is_object()) {
    return std::nullopt;
  }
  const Object& from = object_at(status, {"restart"});
  RestoreRestart restart{.pods = {}, .completed_at = time(from, "completedAt")};
  for (const auto& element : kube::array_at(from, {"pods"})) {
    if (const auto* pod = element.if_object()) {
      restart.pods.push_back({text(*pod, "name"), text(*pod, "uid"), text(*pod, "statefulSetUID")});
    }
  }
  return restart;
}

std::optional<RestoreTarget> read_target(const Object& status) {
  if (!kube::at(status, {"target"}).is_object()) {
    return std::nullopt;
  }
  const Object& from = object_at(status, {"target"});
  return RestoreTarget{.reserved_at = time(from, "reservedAt").value_or(WallTime{}),
                       .uid = text(from, "uid"),
                       .data_claim_uid = text(from, "dataPVCUID"),
                       .bootstrap_cluster_id = text(from, "bootstrapClusterID"),
                       .applied_at = time(from, "appliedAt"),
                       .cleanup = text(from, "cleanup")};
}

Object target_json(const RestoreTarget& target) {
  Object object;
  put(object, "reservedAt", std::optional(target.reserved_at));
  put(object, "uid", target.uid);
  put(object, "dataPVCUID", target.data_claim_uid);
  put(object, "bootstrapClusterID", target.bootstrap_cluster_id);
  put(object, "appliedAt", target.applied_at);
  put(object, "cleanup", target.cleanup);
  return object;
}

Object execution_json(const RestoreExecution& execution) {
  Object object{{"operationID", execution.operation_id},
                {"stage", to_string(execution.stage)},
                {"jobName", execution.job_name}};
  put(object, "targetUID", execution.target_uid);
  put(object, "jobUID", execution.job_uid);
  put(object, "preparedAt", execution.prepared_at);
  put(object, "committedAt", execution.committed_at);
  put(object, "createdAt", execution.created_at);
  put(object, "terminalResult", execution.result ? to_string(*execution.result) : "");
  put(object, "terminalObservedAt", execution.terminal_observed_at);
  put(object, "followThroughCompletedAt", execution.follow_through_completed_at);
  return object;
}

Object restart_json(const RestoreRestart& restart) {
  Object object;
  auto& pods = object["pods"].emplace_array();
  for (const auto& pod : restart.pods) {
    pods.push_back(
        Object{{"name", pod.name}, {"uid", pod.uid}, {"statefulSetUID", pod.stateful_set_uid}});
  }
  put(object, "completedAt", restart.completed_at);
  return object;
}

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

RestoreStatus parse_restore_status(const Object& status) {
  return {.phase = find_value(kRestorePhases, text(status, "phase")),
          .message = text(status, "message"),
          .start_time = time(status, "startTime"),
          .completion_time = time(status, "completionTime"),
          .snapshot_key = text(status, "snapshotKey"),
          .snapshot_size = count(status, "snapshotSize"),
          .execution = read_execution(status),
          .submission_claim = read_claim(status),
          .restart = read_restart(status),
          .target = read_target(status),
          .administrator_disposition = parse_disposition(text(status, "administratorDisposition")),
          .conditions = parse_conditions(kube::at(status, {"conditions"}))};
}

Object to_json(const RestoreStatus& status) {
  Object object;
  put(object, "phase", status.phase ? to_string(*status.phase) : "");
  put(object, "message", status.message);
  put(object, "startTime", status.start_time);
  put(object, "completionTime", status.completion_time);
  put(object, "snapshotKey", status.snapshot_key);
  put(object, "snapshotSize", status.snapshot_size);
  if (status.execution) {
    object["execution"] = execution_json(*status.execution);
  }
  if (status.restart) {
    object["restart"] = restart_json(*status.restart);
  }
  if (status.target) {
    object["target"] = target_json(*status.target);
  }
  put(object,
      "administratorDisposition",
      status.administrator_disposition ? to_string(*status.administrator_disposition) : "");
  if (!status.conditions.empty()) {
    object["conditions"] = to_json(status.conditions);
  }
  return object;
}

Object to_json(const SubmissionClaim& claim) {
  Object object{{"podUID", claim.pod_uid},
                {"targetPodName", claim.target_pod_name},
                {"targetPodUID", claim.target_pod_uid},
                {"targetPodIP", claim.target_pod_ip},
                {"targetContainerID", claim.target_container_id},
                {"digest", claim.digest},
                {"size", claim.size}};
  put(object, "claimedAt", std::optional(claim.claimed_at));
  put(object, "targetClusterID", claim.target_cluster_id);
  return object;
}

}  // namespace baokeeper::api
