#include "baokeeper/api/blue_green.hpp"

#include "phase_members.hpp"

#include "baokeeper/api/status_tables.hpp"

#include <array>
#include <utility>

namespace baokeeper::api {
namespace {

constexpr std::array<std::pair<std::string_view, BlueGreenPhase>, 15> kBlueGreenPhases{{
    {"Idle", BlueGreenPhase::Idle},
    {"Preflight", BlueGreenPhase::Preflight},
    {"Measuring", BlueGreenPhase::Measuring},
    {"Snapshot", BlueGreenPhase::Snapshot},
    {"DeployingGreen", BlueGreenPhase::DeployingGreen},
    {"JoiningMesh", BlueGreenPhase::JoiningMesh},
    {"Syncing", BlueGreenPhase::Syncing},
    {"Promoting", BlueGreenPhase::Promoting},
    {"DemotingBlue", BlueGreenPhase::DemotingBlue},
    {"Cleanup", BlueGreenPhase::Cleanup},
    {"RollingBack", BlueGreenPhase::RollingBack},
    {"RollbackCleanup", BlueGreenPhase::RollbackCleanup},
    {"Rejoining", BlueGreenPhase::Rejoining},
    {"DemotingGreen", BlueGreenPhase::DemotingGreen},
    {"RemovingGreen", BlueGreenPhase::RemovingGreen},
}};
constexpr std::array<std::pair<std::string_view, Side>, 2> kSides{{
    {"Blue", Side::Blue},
    {"Green", Side::Green},
}};
constexpr std::array<std::pair<std::string_view, MeshAction>, 6> kActions{{
    {"join", MeshAction::Join},
    {"promote", MeshAction::Promote},
    {"demote", MeshAction::Demote},
    {"remove-peers", MeshAction::RemovePeers},
    {"repair-consensus", MeshAction::RepairConsensus},
    {"measure", MeshAction::Measure},
}};
constexpr std::array<std::pair<std::string_view, HookStage>, 5> kStages{{
    {"Prepared", HookStage::Prepared},
    {"Committed", HookStage::Committed},
    {"Created", HookStage::Created},
    {"TerminalObserved", HookStage::TerminalObserved},
    {"Unknown", HookStage::Unknown},
}};

constexpr std::array<std::pair<std::string_view, Replacement::Result>, 5> kReplacementResults{{
    {"Running", Replacement::Result::Running},
    {"Succeeded", Replacement::Result::Succeeded},
    {"Failed", Replacement::Result::Failed},
    {"Cancelled", Replacement::Result::Cancelled},
    {"Ignored", Replacement::Result::Ignored},
}};

constexpr std::pair<std::string_view, bool> kHookResults[] = {
    {"Succeeded", true},
    {"Failed", false},
};

void describe_phase(MemberTable& table, BlueGreenStatus& status) {
  const auto& key = schema::kBlueGreenStatus;
  std::string phase(status.phase ? to_string(*status.phase) : status.unknown_phase);
  table.add(key.phase, phase, Write::Always);
  if (!table.is_reading()) {
    return;
  }
  // Most phases mean other things to another operator, which does not note what the new servers
  // are: this one would do harm if it went on.
  const auto* green = table.find(key.greenVersion).if_string();
  const bool is_ours = green != nullptr && !green->empty();
  if (phase.empty() || phase == "Idle") {
    status.phase = BlueGreenPhase::Idle;
  } else if (phase == "RestoringReadReplicas") {
    // Another operator's, whose servers have moved over.
    status.phase = BlueGreenPhase::Cleanup;
  } else if (is_ours) {
    status.phase = find_phase(phase);
  }
  status.unknown_phase = status.phase ? std::string() : phase;
}

void describe_colours(MemberTable& table, BlueGreenStatus& status) {
  const auto& key = schema::kBlueGreenStatus;
  table.add(key.blueRevision, status.blue_revision);
  table.add(key.blueControllerRevision, status.blue_controller_revision);
  if (table.is_reading() && status.blue_controller_revision.empty()) {
    status.blue.revision = status.blue_revision;
  }
  table.add(key.blueVersion, status.blue.version);
  table.add(key.blueImage, status.blue.image);
  table.add(key.blueReplicas, status.blue.replicas);
  table.add(key.greenRevision, status.green.revision);
  table.add(key.greenVersion, status.green.version);
  table.add(key.greenImage, status.green.image);
  table.add(key.greenReplicas, status.green.replicas);
}

}  // namespace

std::string_view to_string(BlueGreenPhase phase) { return name_of(kBlueGreenPhases, phase); }
std::string_view to_string(Side side) { return name_of(kSides, side); }
std::string_view to_string(MeshAction action) { return name_of(kActions, action); }
std::string_view to_string(HookStage stage) { return name_of(kStages, stage); }

std::optional<BlueGreenPhase> find_phase(std::string_view name) {
  return find_value(kBlueGreenPhases, name);
}

void describe(MemberTable& table, HookReceipt& receipt) {
  const auto& key = schema::kBlueGreenStatus.validationHook;
  table.add(key.operationID, receipt.operation_id, Write::Always);
  table.add(key.greenRevision, receipt.green_revision, Write::Always);
  table.add(key.specHash, receipt.spec_hash, Write::Always);
  table.default_to(receipt.stage, HookStage::Unknown);
  table.add_named(key.stage, receipt.stage, kStages);
  table.add(key.jobName, receipt.job, Write::Always);
  table.add(key.jobUID, receipt.job_uid);
  table.add(key.preparedAt, receipt.prepared_at);
  table.add(key.committedAt, receipt.committed_at);
  table.add(key.createdAt, receipt.created_at);
  if (const auto* result = table.find(key.terminalResult).if_string();
      result != nullptr && !result->empty()) {
    receipt.succeeded = false;  // a result that this release does not know is a failure
  }
  table.add_named(key.terminalResult, receipt.succeeded, kHookResults);
  table.add(key.terminalObservedAt, receipt.ended_at);
  table.require(!receipt.job.empty());
}

void describe(MemberTable& table, FailedTarget& target) {
  const auto& key = schema::kBlueGreenStatus.failedTarget;
  table.add(key.version, target.version, Write::Always);
  table.add(key.image, target.image);
  table.add(key.revision, target.revision);
  table.add(key.reason, target.reason);
  table.add(key.message, target.message);
  table.add(key.at, target.at);
  table.require(!target.version.empty());
}

void describe(MemberTable& table, RetiredRevision& retired) {
  const auto& key = schema::kBlueGreenStatusRetiredItem;
  table.add(key.revision, retired.revision, Write::Always);
  table.add(key.replicas, retired.replicas, Write::Always);
  table.add(key.version, retired.version);
  table.add(key.image, retired.image);
  table.add(key.retiredAt, retired.retired_at);
  table.add(key.deleteAfter, retired.delete_after);
  table.require(retired.replicas > 0);  // else nothing could be deleted by name
}

void describe(MemberTable& table, Replacement& replacement) {
  const auto& key = schema::kBlueGreenStatus.replacement;
  table.default_to(replacement.result, Replacement::Result::Ignored);
  table.add_named(key.result, replacement.result, kReplacementResults);
  table.add(key.request, replacement.request);
  table.add(key.requested, replacement.requested);
  table.add(key.server, replacement.server);
  table.add(key.oldVolumeUID, replacement.old_volume_uid);
  table.add(key.size, replacement.size);
  table.add(key.storageClassName, replacement.storage_class);
  table.add(key.dataBytes, replacement.data_bytes);
  table.add(key.logFilledAt, replacement.log_filled_at);
  table.add(key.reason, replacement.reason);
  table.add(key.message, replacement.message);
  table.add(key.endedAt, replacement.ended_at);
  table.require_any_member();
}

void describe(MemberTable& table, BlueGreenStatus& status) {
  const auto& key = schema::kBlueGreenStatus;
  describe_phase(table, status);
  describe_phase_members(table, key, status);
  describe_colours(table, status);
  table.add(key.manualPromotionRequired, status.manual_promotion);
  table.add_named(key.jobAction, status.job, kActions);
  table.add(key.jobAttempt, status.job_attempt);
  table.add(key.jobStartedAt, status.job_started_at);
  table.add(key.jobFailureCount, status.job_failures);
  table.add(key.lastJobFailure, status.last_job_failure);
  table.add(key.snapshot, status.snapshot);
  if (!table.is_reading() && status.snapshot) {
    table.add(key.preUpgradeSnapshotJobName, status.snapshot->job);  // another operator's spelling
  }
  table.add(key.validationHook, status.hook);
  table.add(key.announcedAt, status.announced_at);
  table.add(key.lastStepDownTime, status.last_step_down);
  table.add_named(key.traffic, status.traffic, kSides, only_if(is_active(status)));
  table.add(key.trafficSince, status.traffic_since);
  table.add_named(key.removing, status.removing, kSides);
  table.add(key.rollbackReason, status.rollback_reason);
  table.add(key.rollbackMessage, status.rollback_message);
  table.add(key.rollbackStartTime, status.rollback_started_at);
  table.add(key.rollbackAttempt, status.rollback_attempt);
  table.add(key.failedTarget, status.failed_target);
  table.add(key.replacement, status.replacement);
  table.add(key.retired, status.retired);
  table.require_any_member();
}

std::optional<BlueGreenStatus> blue_green_colours(const Cluster& cluster) {
  const Object& from = object_at(cluster.status, schema::kStatus.blueGreen);
  if (from.empty()) {
    return std::nullopt;
  }
  BlueGreenStatus status;
  MemberTable table = MemberTable::reader(from);
  describe_phase(table, status);
  describe_colours(table, status);
  table.add_named(schema::kBlueGreenStatus.traffic, status.traffic, kSides);
  table.add_named(schema::kBlueGreenStatus.removing, status.removing, kSides);
  if (is_active(status)) {
    table.add(schema::kBlueGreenStatus.replacement, status.replacement);
  }
  return status;
}

std::optional<BlueGreenStatus> blue_green_status(const Cluster& cluster) {
  return MemberTable::read_optional<BlueGreenStatus>(at(cluster.status, schema::kStatus.blueGreen));
}

Object to_json(const BlueGreenStatus& status) { return MemberTable::write(status); }

}  // namespace baokeeper::api
