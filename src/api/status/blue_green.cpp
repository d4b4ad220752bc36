#include "baokeeper/api/blue_green.hpp"

#include "phase_members.hpp"

#include <array>
#include <utility>

namespace baokeeper::api {
namespace {

using kube::array_at;
using kube::flag_at;
using kube::object_at;

constexpr std::array<std::pair<std::string_view, BlueGreenPhase>, 11> kBlueGreenPhases{{
    {"Idle", BlueGreenPhase::Idle},
    {"Preflight", BlueGreenPhase::Preflight},
    {"Snapshot", BlueGreenPhase::Snapshot},
    {"DeployingGreen", BlueGreenPhase::DeployingGreen},
    {"JoiningMesh", BlueGreenPhase::JoiningMesh},
    {"Syncing", BlueGreenPhase::Syncing},
    {"Promoting", BlueGreenPhase::Promoting},
    {"DemotingBlue", BlueGreenPhase::DemotingBlue},
    {"Cleanup", BlueGreenPhase::Cleanup},
    {"RollingBack", BlueGreenPhase::RollingBack},
    {"RollbackCleanup", BlueGreenPhase::RollbackCleanup},
}};
constexpr std::array<std::pair<std::string_view, Side>, 2> kSides{{
    {"Blue", Side::Blue},
    {"Green", Side::Green},
}};
constexpr std::array<std::pair<std::string_view, MeshAction>, 5> kActions{{
    {"join", MeshAction::Join},
    {"promote", MeshAction::Promote},
    {"demote", MeshAction::Demote},
    {"remove-peers", MeshAction::RemovePeers},
    {"repair-consensus", MeshAction::RepairConsensus},
}};
constexpr std::array<std::pair<std::string_view, HookStage>, 5> kStages{{
    {"Prepared", HookStage::Prepared},
    {"Committed", HookStage::Committed},
    {"Created", HookStage::Created},
    {"TerminalObserved", HookStage::TerminalObserved},
    {"Unknown", HookStage::Unknown},
}};

template <class Table, class Value>
std::string name_or_nothing(const Table& table, const std::optional<Value>& value) {
  return value ? std::string(name_of(table, *value)) : std::string();
}

std::optional<HookReceipt> hook(const Object& from) {
  const Object& part = object_at(from, {"validationHook"});
  if (text(part, "jobName").empty()) {
    return std::nullopt;
  }
  HookReceipt receipt;
  receipt.operation_id = text(part, "operationID");
  receipt.green_revision = text(part, "greenRevision");
  receipt.spec_hash = text(part, "specHash");
  receipt.stage = find_value(kStages, text(part, "stage")).value_or(HookStage::Unknown);
  receipt.job = text(part, "jobName");
  receipt.job_uid = text(part, "jobUID");
  receipt.prepared_at = time(part, "preparedAt");
  receipt.committed_at = time(part, "committedAt");
  receipt.created_at = time(part, "createdAt");
  if (const auto result = text(part, "terminalResult"); !result.empty()) {
    receipt.succeeded = result == "Succeeded";
  }
  receipt.ended_at = time(part, "terminalObservedAt");
  return receipt;
}

Object to_json(const HookReceipt& receipt) {
  Object part{{"operationID", receipt.operation_id},
              {"greenRevision", receipt.green_revision},
              {"specHash", receipt.spec_hash},
              {"stage", to_string(receipt.stage)},
              {"jobName", receipt.job}};
  put(part, "jobUID", receipt.job_uid);
  put(part, "preparedAt", receipt.prepared_at);
  put(part, "committedAt", receipt.committed_at);
  put(part, "createdAt", receipt.created_at);
  if (receipt.succeeded) {
    part["terminalResult"] = *receipt.succeeded ? "Succeeded" : "Failed";
  }
  put(part, "terminalObservedAt", receipt.ended_at);
  return part;
}

std::optional<FailedTarget> failed_target(const Object& from) {
  const Object& part = object_at(from, {"failedTarget"});
  if (text(part, "version").empty()) {
    return std::nullopt;
  }
  return FailedTarget{text(part, "version"),
                      text(part, "image"),
                      text(part, "revision"),
                      Reason::from_text(text(part, "reason")),
                      text(part, "message"),
                      time(part, "at").value_or(WallTime{})};
}

Object to_json(const FailedTarget& target) {
  Object part{{"version", target.version}};
  put(part, "image", target.image);
  put(part, "revision", target.revision);
  put(part, "reason", target.reason);
  put(part, "message", target.message);
  put(part, "at", target.at);
  return part;
}

std::vector<RetiredRevision> retired(const Object& from) {
  std::vector<RetiredRevision> found;
  for (const auto& element : array_at(from, {"retired"})) {
    const auto* part = element.if_object();
    if (part == nullptr || small_count(*part, "replicas") <= 0) {
      continue;  // nothing that could be deleted by name
    }
    found.push_back({text(*part, "revision"),
                     text(*part, "version"),
                     text(*part, "image"),
                     small_count(*part, "replicas"),
                     time(*part, "retiredAt").value_or(WallTime{}),
                     time(*part, "deleteAfter")});
  }
  return found;
}

Object to_json(const RetiredRevision& retired) {
  Object part{{"revision", retired.revision}, {"replicas", retired.replicas}};
  put(part, "version", retired.version);
  put(part, "image", retired.image);
  put(part, "retiredAt", retired.retired_at);
  put(part, "deleteAfter", retired.delete_after);
  return part;
}

void read_colours(BlueGreenStatus& status, const Object& from) {
  status.blue_revision = text(from, "blueRevision");
  status.blue_controller_revision = text(from, "blueControllerRevision");
  status.blue = {status.blue_controller_revision.empty() ? status.blue_revision : "",
                 text(from, "blueVersion"),
                 text(from, "blueImage"),
                 small_count(from, "blueReplicas")};
  status.green = {text(from, "greenRevision"),
                  text(from, "greenVersion"),
                  text(from, "greenImage"),
                  small_count(from, "greenReplicas")};
}

void read_job(BlueGreenStatus& status, const Object& from) {
  status.job = find_value(kActions, text(from, "jobAction"));
  status.job_attempt = small_count(from, "jobAttempt");
  status.job_started_at = time(from, "jobStartedAt");
  status.job_failures = small_count(from, "jobFailureCount");
  status.last_job_failure = text(from, "lastJobFailure");
}

}  // namespace

std::string_view to_string(BlueGreenPhase phase) { return name_of(kBlueGreenPhases, phase); }
std::string_view to_string(Side side) { return name_of(kSides, side); }
std::string_view to_string(MeshAction action) { return name_of(kActions, action); }
std::string_view to_string(HookStage stage) { return name_of(kStages, stage); }

std::optional<BlueGreenPhase> find_phase(std::string_view name) {
  return find_value(kBlueGreenPhases, name);
}

std::optional<BlueGreenStatus> blue_green_colours(const Cluster& cluster) {
  const Object& from = object_at(cluster.status, {"blueGreen"});
  if (from.empty()) {
    return std::nullopt;
  }
  BlueGreenStatus status;
  const std::string phase = text(from, "phase");
  // Most phases mean other things to another operator, which does not note what the new servers
  // are: this one would do harm if it went on.
  const bool is_ours = !text(from, "greenVersion").empty();
  if (phase.empty() || phase == "Idle") {
    status.phase = BlueGreenPhase::Idle;
  } else if (phase ==
             "RestoringReadReplicas") {  // another operator's, whose servers have moved over
    status.phase = BlueGreenPhase::Cleanup;
  } else if (is_ours) {
    status.phase = find_phase(phase);
  }
  status.unknown_phase = status.phase ? std::string() : phase;
  read_colours(status, from);
  status.traffic = find_value(kSides, text(from, "traffic")).value_or(Side::Blue);
  status.removing = find_value(kSides, text(from, "removing"));
  return status;
}

std::optional<BlueGreenStatus> blue_green_status(const Cluster& cluster) {
  auto colours = blue_green_colours(cluster);
  if (!colours) {
    return std::nullopt;
  }
  const Object& from = object_at(cluster.status, {"blueGreen"});
  BlueGreenStatus status = std::move(*colours);
  read_phase_members(status, from);
  status.manual_promotion = flag_at(from, {"manualPromotionRequired"});
  read_job(status, from);
  status.snapshot = snapshot(from);
  status.hook = hook(from);
  status.announced_at = time(from, "announcedAt");
  status.last_step_down = time(from, "lastStepDownTime");
  status.traffic_since = time(from, "trafficSince");
  status.rollback_reason = text(from, "rollbackReason");
  status.rollback_message = text(from, "rollbackMessage");
  status.rollback_started_at = time(from, "rollbackStartTime");
  status.rollback_attempt = small_count(from, "rollbackAttempt");
  status.failed_target = failed_target(from);
  status.retired = retired(from);
  return status;
}

Object to_json(const BlueGreenStatus& status) {
  Object object{{"phase", status.phase ? to_string(*status.phase) : status.unknown_phase}};
  put_phase_members(object, status);
  put(object, "blueRevision", status.blue_revision);
  put(object, "blueControllerRevision", status.blue_controller_revision);
  put(object, "blueVersion", status.blue.version);
  put(object, "blueImage", status.blue.image);
  put(object, "blueReplicas", status.blue.replicas);
  put(object, "greenRevision", status.green.revision);
  put(object, "greenVersion", status.green.version);
  put(object, "greenImage", status.green.image);
  put(object, "greenReplicas", status.green.replicas);
  if (status.manual_promotion) {
    object["manualPromotionRequired"] = true;
  }
  put(object, "jobAction", name_or_nothing(kActions, status.job));
  put(object, "jobAttempt", status.job_attempt);
  put(object, "jobStartedAt", status.job_started_at);
  put(object, "jobFailureCount", status.job_failures);
  put(object, "lastJobFailure", status.last_job_failure);
  put(object, status.snapshot);
  if (status.snapshot) {
    put(object, "preUpgradeSnapshotJobName", status.snapshot->job);
  }
  if (status.hook) {
    object["validationHook"] = to_json(*status.hook);
  }
  put(object, "announcedAt", status.announced_at);
  put(object, "lastStepDownTime", status.last_step_down);
  if (is_active(status)) {
    object["traffic"] = to_string(status.traffic);
  }
  put(object, "trafficSince", status.traffic_since);
  put(object, "removing", name_or_nothing(kSides, status.removing));
  put(object, "rollbackReason", status.rollback_reason);
  put(object, "rollbackMessage", status.rollback_message);
  put(object, "rollbackStartTime", status.rollback_started_at);
  put(object, "rollbackAttempt", status.rollback_attempt);
  if (status.failed_target) {
    object["failedTarget"] = to_json(*status.failed_target);
  }
  if (!status.retired.empty()) {
    auto& list = object["retired"].emplace_array();
    for (const RetiredRevision& revision : status.retired) {
      list.emplace_back(to_json(revision));
    }
  }
  return object;
}

}  // namespace baokeeper::api
