#include "baokeeper/api/operation.hpp"

#include "../member_codec.hpp"
#include "phase_members.hpp"

#include "baokeeper/api/activity/awaited_check.hpp"
#include "baokeeper/api/status_tables.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace baokeeper::api {
namespace {

constexpr std::array<std::pair<std::string_view, UpgradePhase>, 8> kUpgradePhases{{
    {"Preflight", UpgradePhase::Preflight},
    {"Snapshot", UpgradePhase::Snapshot},
    {"PullImage", UpgradePhase::PullImage},
    {"PlaceLeader", UpgradePhase::PlaceLeader},
    {"AcceptTemplate", UpgradePhase::AcceptTemplate},
    {"Pods", UpgradePhase::Pods},
    {"Converge", UpgradePhase::Converge},
    {"Done", UpgradePhase::Done},
}};
constexpr std::pair<std::string_view, UpgradeMode> kUpgradeModes[] = {
    {"InPlace", UpgradeMode::InPlace},
    {"Replace", UpgradeMode::Replace},
};

}  // namespace

std::string_view to_string(UpgradePhase phase) { return name_of(kUpgradePhases, phase); }

std::string_view to_string(UpgradeMode mode) { return name_of(kUpgradeModes, mode); }

std::string_view to_string(WayBack way_back) { return name_of(kWaysBack, way_back); }

bool retry_may_help(const Reason& reason) {
  return reason != "RevertRefused" && !reason.needs_other_version();
}

std::string_view awaited_check(const Reason& reason, const std::vector<UpgradeCheck>& checks) {
  if (reason != "ClusterNotReady" && reason != "LeaderUnknown") {
    return {};
  }
  // ServersFollow is not among them: it needs a commit, which a stopped upgrade does not make.
  for (const std::string_view name :
       {"PodsReady", "ServersHealthy", "OneLeader", "ServersVote", "AutopilotHealthy"}) {
    const auto found = std::ranges::find(checks, name, &UpgradeCheck::name);
    if (found != checks.end() &&
        (found->verdict == CheckVerdict::Refused || found->verdict == CheckVerdict::Unknown)) {
      return name;
    }
  }
  return {};
}

void describe(MemberTable& table, OperationLock& lock) {
  const auto& key = schema::kStatus.operationLock;
  table.add(key.operation, lock.operation, Write::Always);
  table.add(key.holder, lock.holder, Write::Always);
  table.add(key.operationId, lock.operation_id);
  table.add(key.message, lock.message);
  table.add(key.acquiredAt, lock.acquired_at);
  table.add(key.renewedAt, lock.renewed_at);
  table.require(!lock.operation.empty() && !lock.holder.empty());
}

void describe(MemberTable& table, UpgradeTrial& trial) {
  const auto& key = schema::kStatus.upgradeCheck;
  table.add(key.request, trial.request, Write::Always);
  table.add(key.targetVersion, trial.target_version);
  table.add(key.checkedAt, trial.checked_at);
  table.add(key.checks, trial.checks);
  table.require(!trial.request.empty());
}

void describe(MemberTable& table, UpgradeStatus& upgrade) {
  const auto& key = schema::kUpgradeStatus;
  table.add(key.fromVersion, upgrade.from_version, Write::Always);
  table.add(key.targetVersion, upgrade.target_version, Write::Always);
  table.add(key.currentPartition, upgrade.current_partition, Write::Always);
  table.add_named(key.mode, upgrade.mode, kUpgradeModes);
  table.add_named(key.wayBack, upgrade.way_back, kWaysBack);
  table.add(key.operationId, upgrade.operation_id);
  table.add(key.fromImage, upgrade.from_image);
  table.add(key.targetImage, upgrade.target_image);
  table.add(key.replicas, upgrade.replicas);
  table.add_named(key.phase, upgrade.phase, kUpgradePhases);
  table.add(key.startedAt, upgrade.started_at);
  table.default_to(upgrade.phase_started_at, upgrade.started_at);
  table.add(key.phaseStartedAt, upgrade.phase_started_at);
  table.add(key.pausedSeconds, upgrade.paused);
  table.add(key.pausedAt, upgrade.paused_at);
  table.add(key.modeReason, upgrade.mode_reason);
  table.add(key.completedPods, upgrade.completed_pods);
  table.add(key.replacedPods, upgrade.replaced_pods);
  table.add(key.currentPod, upgrade.current_pod);
  table.add(key.podStartedAt, upgrade.pod_started_at);
  table.add(key.commitTarget, upgrade.commit_target);
  table.add(key.commitFor, upgrade.commit_for);
  table.add(key.attempt, upgrade.attempt);
  table.add(key.stepDownPod, upgrade.step_down_pod);
  table.add(key.lastStepDownTime, upgrade.last_step_down);
  table.add(key.stepDowns, upgrade.step_downs);
  table.add(key.elections, upgrade.elections);
  table.add(key.leader, upgrade.leader);
  table.add(key.waitingFor, upgrade.waiting_for);
  table.add(key.waitingSince, upgrade.waiting_since);
  table.add(key.checks, upgrade.checks);
  table.add(key.snapshot, upgrade.snapshot);
  table.add(key.failure, upgrade.failure);
  table.require(!upgrade.from_version.empty() && !upgrade.target_version.empty());
}

std::optional<OperationLock> operation_lock(const Cluster& cluster) {
  return MemberTable::read_optional<OperationLock>(
      at(cluster.status, schema::kStatus.operationLock));
}

std::optional<UpgradeStatus> upgrade_status(const Cluster& cluster) {
  return MemberTable::read_optional<UpgradeStatus>(at(cluster.status, schema::kStatus.upgrade));
}

Object to_json(const OperationLock& lock) { return MemberTable::write(lock); }

Object to_json(const UpgradeTrial& trial) { return MemberTable::write(trial); }

Object to_json(const UpgradeStatus& upgrade) { return MemberTable::write(upgrade); }

}  // namespace baokeeper::api
