#include "baokeeper/api/operation.hpp"

#include "../member_codec.hpp"
#include "upgrade_parts.hpp"

#include "baokeeper/base/duration.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace baokeeper::api {
namespace {

using kube::array_at;
using kube::object_at;
using kube::text_at;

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
std::vector<int> ordinals(const Object& object, std::string_view member) {
  std::vector<int> found;
  for (const auto& element : array_at(object, {member})) {
    if (const auto* number = element.if_int64(); number != nullptr && *number >= 0) {
      found.push_back(static_cast<int>(*number));
    }
  }
  return found;
}

void put_ordinals(Object& object, std::string_view member, const std::vector<int>& values) {
  if (!values.empty()) {
    object[member] = kube::json::array(values.begin(), values.end());
  }
}

}  // namespace

std::string_view to_string(UpgradePhase phase) { return name_of(kUpgradePhases, phase); }

std::string_view to_string(UpgradeMode mode) {
  return mode == UpgradeMode::InPlace ? "InPlace" : "Replace";
}

std::string_view to_string(WayBack way_back) {
  return way_back == WayBack::Open ? "Open" : "Closed";
}

bool retry_may_help(const Reason& reason) {
  constexpr std::array<std::string_view, 5> kOfVersions{"RevertRefused",
                                                        "DowngradeBlocked",
                                                        "InvalidVersion",
                                                        "ForwardingBroken",
                                                        "BlueGreenVersionIncompatible"};
  return std::find(kOfVersions.begin(), kOfVersions.end(), reason) == kOfVersions.end();
}

std::optional<OperationLock> operation_lock(const Cluster& cluster) {
  const Object& lock = object_at(cluster.status, {"operationLock"});
  if (text_at(lock, {"operation"}).empty() || text_at(lock, {"holder"}).empty()) {
    return std::nullopt;
  }
  return OperationLock{.operation = text(lock, "operation"),
                       .holder = text(lock, "holder"),
                       .operation_id = text(lock, "operationId"),
                       .message = text(lock, "message"),
                       .acquired_at = time(lock, "acquiredAt").value_or(WallTime{}),
                       .renewed_at = time(lock, "renewedAt").value_or(WallTime{})};
}

std::optional<UpgradeTrial> upgrade_trial(const Cluster& cluster) {
  const Object& from = object_at(cluster.status, {"upgradeCheck"});
  if (text_at(from, {"request"}).empty()) {
    return std::nullopt;
  }
  return UpgradeTrial{.request = text(from, "request"),
                      .target_version = text(from, "targetVersion"),
                      .checked_at = time(from, "checkedAt").value_or(WallTime{}),
                      .checks = checks(from)};
}

std::optional<UpgradeStatus> upgrade_status(const Cluster& cluster) {
  const Object& from = object_at(cluster.status, {"upgrade"});
  if (text_at(from, {"fromVersion"}).empty() || text_at(from, {"targetVersion"}).empty()) {
    return std::nullopt;
  }
  UpgradeStatus upgrade;
  upgrade.operation_id = text(from, "operationId");
  upgrade.from_version = text(from, "fromVersion");
  upgrade.from_image = text(from, "fromImage");
  upgrade.target_version = text(from, "targetVersion");
  upgrade.target_image = text(from, "targetImage");
  upgrade.replicas = small_count(from, "replicas");
  upgrade.phase = find_value(kUpgradePhases, text_at(from, {"phase"}));
  upgrade.started_at = time(from, "startedAt").value_or(WallTime{});
  upgrade.phase_started_at = time(from, "phaseStartedAt").value_or(upgrade.started_at);
  upgrade.paused = std::chrono::seconds(count(from, "pausedSeconds"));
  upgrade.paused_at = time(from, "pausedAt");
  upgrade.mode = text_at(from, {"mode"}) == "Replace" ? UpgradeMode::Replace : UpgradeMode::InPlace;
  upgrade.mode_reason = text(from, "modeReason");
  upgrade.current_partition = small_count(from, "currentPartition");
  upgrade.completed_pods = ordinals(from, "completedPods");
  upgrade.replaced_pods = ordinals(from, "replacedPods");
  upgrade.current_pod = text(from, "currentPod");
  upgrade.pod_started_at = time(from, "podStartedAt");
  upgrade.commit_target = static_cast<std::uint64_t>(count(from, "commitTarget"));
  upgrade.commit_for = text(from, "commitFor");
  upgrade.attempt = small_count(from, "attempt");
  upgrade.step_down_pod = text(from, "stepDownPod");
  upgrade.last_step_down = time(from, "lastStepDownTime");
  upgrade.step_downs = small_count(from, "stepDowns");
  upgrade.elections = small_count(from, "elections");
  upgrade.leader = text(from, "leader");
  upgrade.way_back = text_at(from, {"wayBack"}) == "Closed" ? WayBack::Closed : WayBack::Open;
  upgrade.waiting_for = text(from, "waitingFor");
  upgrade.waiting_since = time(from, "waitingSince");
  upgrade.checks = checks(from);
  upgrade.snapshot = snapshot(from);
  upgrade.failure = failure(from, "failure");
  return upgrade;
}

Object to_json(const OperationLock& lock) {
  Object object{{"operation", lock.operation}, {"holder", lock.holder}};
  put(object, "operationId", lock.operation_id);
  put(object, "message", lock.message);
  put(object, "acquiredAt", lock.acquired_at);
  put(object, "renewedAt", lock.renewed_at);
  return object;
}

Object to_json(const UpgradeTrial& trial) {
  Object object{{"request", trial.request}};
  put(object, "targetVersion", trial.target_version);
  put(object, "checkedAt", trial.checked_at);
  put(object, trial.checks);
  return object;
}

Object to_json(const UpgradeStatus& upgrade) {
  Object object{{"fromVersion", upgrade.from_version},
                {"targetVersion", upgrade.target_version},
                {"currentPartition", upgrade.current_partition},
                {"mode", to_string(upgrade.mode)},
                {"wayBack", to_string(upgrade.way_back)}};
  put(object, "operationId", upgrade.operation_id);
  put(object, "fromImage", upgrade.from_image);
  put(object, "targetImage", upgrade.target_image);
  put(object, "replicas", upgrade.replicas);
  put(object, "phase", upgrade.phase ? std::string(to_string(*upgrade.phase)) : std::string());
  put(object, "startedAt", upgrade.started_at);
  put(object, "phaseStartedAt", upgrade.phase_started_at);
  put(object, "pausedSeconds", static_cast<std::int64_t>(upgrade.paused.count()));
  put(object, "pausedAt", upgrade.paused_at);
  put(object, "modeReason", upgrade.mode_reason);
  put_ordinals(object, "completedPods", upgrade.completed_pods);
  put_ordinals(object, "replacedPods", upgrade.replaced_pods);
  put(object, "currentPod", upgrade.current_pod);
  put(object, "podStartedAt", upgrade.pod_started_at);
  put(object, "commitTarget", static_cast<std::int64_t>(upgrade.commit_target));
  put(object, "commitFor", upgrade.commit_for);
  put(object, "attempt", upgrade.attempt);
  put(object, "stepDownPod", upgrade.step_down_pod);
  put(object, "lastStepDownTime", upgrade.last_step_down);
  put(object, "stepDowns", upgrade.step_downs);
  put(object, "elections", upgrade.elections);
  put(object, "leader", upgrade.leader);
  put(object, "waitingFor", upgrade.waiting_for);
  put(object, "waitingSince", upgrade.waiting_since);
  put(object, upgrade.checks);
  put(object, upgrade.snapshot);
  put(object, "failure", upgrade.failure);
  return object;
}

}  // namespace baokeeper::api
