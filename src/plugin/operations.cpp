// What goes on with a cluster, from its status.
#include "cluster_status.hpp"
#include "output/text.hpp"
#include "view.hpp"

#include "baokeeper/api/activity/activity.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::plugin {
namespace {

using kube::number_at;
using kube::text_at;

std::string text(std::string_view words) { return harmless(words); }

void set_failure(Operation& operation, const api::UpgradeFailure& failure) {
  operation.failure = Reason::from_text(printable(failure.reason));
  operation.since = time_text(failure.at);
}

std::string done_of(const api::UpgradeStatus& upgrade) {
  const auto done = upgrade.completed_pods.size();
  const auto all = upgrade.replicas;
  return all == 0 ? "" : std::to_string(done) + " of " + counted(all, "server") + " done";
}

Operation rolling(const ClusterStatus& cluster, std::string_view name, const std::string& flags) {
  const api::UpgradeStatus& upgrade = *cluster.upgrade;
  const auto from = text(upgrade.from_version);
  const auto target = text(upgrade.target_version);
  Operation made{.kind = "upgrade", .what = from + " to " + target};
  made.step = text(cluster.upgrade_phase);
  if (upgrade.phase == api::UpgradePhase::Pods) {
    const std::string& pod = upgrade.current_pod;
    made.step += ", " + done_of(upgrade) + (pod.empty() ? "" : ", now " + text(pod));
  }
  made.waits_for = text(upgrade.waiting_for);
  made.since = time_text(made.waits_for.empty() ? upgrade.phase_started_at : upgrade.waiting_since);
  const bool closed = upgrade.way_back == api::WayBack::Closed;
  const std::string back = command_for("upgrade rollback", name, flags);
  made.way_back = closed ? "Closed" : "Open";
  made.how_back = closed ? "no way back: a server of " + target +
                               " has led, so only a restore brings " + from + " back"
                         : "way back: " + back;
  if (upgrade.failure) {
    set_failure(made, *upgrade.failure);
  }
  return made;
}

Operation blue_green(const ClusterStatus& cluster,
                     std::string_view name,
                     const std::string& flags) {
  const api::BlueGreenStatus& status = cluster.blue_green;
  Operation made{
      .kind = "upgrade",
      .what = text(status.blue.version) + " to " + text(status.green.version) + " (blue-green)"};
  made.step = text(cluster.blue_green_phase);
  made.waits_for = text(status.waiting_for);
  made.since = time_text(made.waits_for.empty() ? status.phase_started_at : status.waiting_since);
  const bool back = made.step == "RollingBack" || made.step == "RollbackCleanup";
  const bool open = status.way_back != api::WayBack::Closed;
  const std::string rollback = command_for("upgrade rollback", name, flags);
  if (!back) {
    made.way_back = open ? "Open" : "Closed";
    made.how_back = open ? "way back: " + rollback
                         : "no way back: servers of the new version have led, so it can only go on";
  }
  if (status.failure) {
    set_failure(made, *status.failure);
  }
  return made;
}

/// One that is under way, waits to begin, or has failed.
Operation replacement(const Object& object,
                      const ClusterStatus& cluster,
                      const std::string& flags) {
  const api::BlueGreenStatus& status = cluster.blue_green;
  const api::Condition condition = condition_of(object, api::condition::kReplacingVolumes);
  const api::Replacement last = status.replacement.value_or(api::Replacement{});
  const auto name = text_at(object, {"metadata", "name"});
  const std::string back = last.requested ? command_for("replace", name, " --cancel" + flags)
                                          : "take the edit of spec.storage back";
  Operation made{.kind = "replacement", .what = "of volumes"};
  if (!api::replaces_volumes(status)) {
    if (condition.reason == "ReplacementFailed") {
      made.failure = condition.reason;
    } else {
      made.waits_for = text(condition.message);
    }
    return made;
  }
  made.what = last.server.empty() ? made.what : "of the volume of " + text(last.server);
  made.step = text(cluster.blue_green_phase);
  made.waits_for = text(status.waiting_for);
  made.since = time_text(made.waits_for.empty() ? status.phase_started_at : status.waiting_since);
  if (status.phase < api::BlueGreenPhase::RollingBack) {
    const bool open = status.way_back != api::WayBack::Closed;
    made.way_back = open ? "Open" : "Closed";
    made.how_back = open ? "way back: " + back : "no way back: the old servers have begun to leave";
  }
  if (status.failure) {
    set_failure(made, *status.failure);
  }
  return made;
}

bool asks_for_volumes(const Object& cluster) {
  const auto reason = condition_of(cluster, api::condition::kReplacingVolumes).reason;
  return reason == "ReplacementPending" || reason == "ReplacementFailed";
}

/// From servers elsewhere, which spec.moveFrom names.
Operation moving_in(const ClusterStatus& cluster, std::string_view name, const std::string& flags) {
  const api::MoveInStatus& status = cluster.move_in;
  Operation made{.kind = "move", .what = "from servers elsewhere"};
  made.step = text(cluster.move_in_phase);
  made.waits_for = text(status.waiting_for);
  made.since = time_text(made.waits_for.empty() ? status.phase_started_at : status.waiting_since);
  const bool open = status.way_back != api::WayBack::Closed;
  const std::string rollback = command_for("upgrade rollback", name, flags);
  made.way_back = open ? "Open" : "Closed";
  const char* why =
      status.release_approved_at ? "old servers have left" : "the data has the new seal";
  made.how_back = open ? "way back: " + rollback : std::string("no way back: ") + why;
  if (status.failure) {
    set_failure(made, *status.failure);
  }
  return made;
}

Operation recovering(const api::RecoveryStatus& status) {
  Operation made{.kind = "recovery",
                 .what = status.rejoin ? "as a standby" : "from a surviving volume"};
  made.step = api::to_string(status.phase);
  made.waits_for = text(status.waiting_for);
  made.since = time_text(status.phase_started_at);
  return made;
}

/// An upgrade that was taken back is over; the target is still what spec asks for.
Operation taken_back(const api::FailedTarget& target) {
  return {.kind = "upgrade",
          .what = "to " + text(target.version) + " (taken back),",
          .since = time_text(target.at),
          .failure = Reason::from_text(printable(target.reason))};
}

/// The rehearsal that runs, that an upgrade waits for, or that has stopped one.
std::optional<Operation> rehearsal(const Object& cluster, const ClusterStatus& status) {
  const auto parsed = api::parse_cluster(cluster);
  const auto& known = status.rehearsal;
  if (!parsed) {
    return std::nullopt;
  }
  const bool stopped = api::is_in(api::State::RehearsalStopped, *parsed);
  const bool runs = known && !known->has_ended();
  if (!runs && !stopped && !api::is_in(api::State::Rehearsing, *parsed)) {
    return std::nullopt;
  }
  const std::string from = text(status.release.version);
  Operation made{.kind = "rehearsal",
                 .what = from + " to " + text(runs ? known->target_version : parsed->version())};
  if (runs) {
    made.step = enum_name(known->phase);
    made.waits_for = text(known->waiting_for);
    made.since = time_text(known->phase_started_at);
  } else if (stopped && known && !api::overrides_rehearsal(*parsed)) {
    set_failure(made, {known->reason, known->message, known->completion_time.value_or(Time{})});
  }
  return made;
}

Operation broken_glass(const api::BreakGlass& glass) {
  return {.kind = "upgrade",
          .since = time_text(glass.entered_at),
          .failure = Reason::from_text(printable(glass.reason))};
}

Operation backup(const api::ActiveBackup& active) {
  return {.kind = "backup",
          .what = text(active.type),
          .step = "Job " + text(active.job),
          .since = time_text(active.started_at)};
}

/// Operations that status tells of by a condition alone.
Operation from_condition(const api::Condition& condition, std::string kind) {
  return {.kind = std::move(kind),
          .waits_for = text(condition.message),
          .since = text(condition.last_transition_time),
          .is_progress = true};
}

/// An operation of the registry that has no view of its own here.
std::optional<Operation> registered(const Object& cluster) {
  const auto parsed = api::parse_cluster(cluster);
  const api::OperationKind* kind = parsed ? api::busy_operation(*parsed) : nullptr;
  if (kind == nullptr || kind->status == nullptr) {
    return std::nullopt;
  }
  const Object& status = object_at(parsed->status, *kind->status);
  return Operation{.kind = std::string(kind->name),
                   .step = text(text_at(status, {"phase"})),
                   .waits_for = text(text_at(status, {"waitingFor"})),
                   .since = text(text_at(status, {"startTime"}))};
}

/// Work during which every server may be ready. If it is in trouble, the problem says more.
bool carries_out_edit(const Object& cluster) {
  const auto reason = condition_of(cluster, "Reconciling").reason;
  return (reason == "SpecChanged" || reason == "ServersLeaving" || reason == "ChangingSeal") &&
         !server_trouble(cluster);
}

}  // namespace

std::string open_move(const Object& cluster) {
  const std::string command = printable(kube::annotation_of(cluster, kOpenMoveAnnotation));
  return command.starts_with("kubectl baokeeper move ") ? command : "";
}

std::vector<Operation> operations_of(const Object& cluster, const std::string& flags) {
  const auto name = text_at(cluster, {"metadata", "name"});
  const ClusterStatus status = read_status(cluster);
  std::vector<Operation> found;
  if (status.recovery.phase != api::RecoveryPhase::Idle) {
    found.push_back(recovering(status.recovery));
  } else if (holds(cluster, "Standby") && condition_of(cluster, "Standby").reason != "Following") {
    found.push_back(from_condition(condition_of(cluster, "Standby"), "standby"));
  } else if (is_active(status.move_in)) {
    found.push_back(moving_in(status, name, flags));
  } else if (status.break_glass.active) {
    found.push_back(broken_glass(status.break_glass));
  } else if (api::replaces_volumes(status.blue_green)) {
    found.push_back(replacement(cluster, status, flags));
  } else if (status.in_blue_green()) {
    found.push_back(blue_green(status, name, flags));
  } else if (status.upgrade && status.upgrade->phase != api::UpgradePhase::Done) {
    found.push_back(rolling(status, name, flags));
  } else if (auto rehearsed = rehearsal(cluster, status)) {
    found.push_back(std::move(*rehearsed));
  } else if (status.blue_green.failed_target) {
    found.push_back(taken_back(*status.blue_green.failed_target));
  } else if (auto other = status.upgrade ? std::nullopt : registered(cluster)) {
    found.push_back(std::move(*other));
  }
  if (asks_for_volumes(cluster) && !api::replaces_volumes(status.blue_green)) {
    found.push_back(replacement(cluster, status, flags));
  }
  if (const std::string command = open_move(cluster); !command.empty()) {
    if (!is_active(status.move_in)) {
      found.push_back(
          {.kind = "move", .what = "by kubectl baokeeper move, which has not finished"});
    } else if (found.front().way_back == "Open") {
      found.front().how_back = "way back: " + command + " --back";
    }
  }
  const api::Condition upgrading = condition_of(cluster, "Upgrading");
  if (found.empty() && upgrading.reason == "UpgradePending") {
    // The condition may have been False before the edit too, so its time is not that of the wait.
    found.push_back({.kind = "upgrade", .waits_for = text(upgrading.message)});
  }
  if (status.backup.active) {
    found.push_back(backup(*status.backup.active));
  }
  if (const auto restoring = condition_of(cluster, "Restoring"); holds(cluster, "Restoring")) {
    found.push_back(restoring.reason == "InProgress"
                        ? from_condition(restoring, "restore")
                        : Operation{.kind = "restore",
                                    .since = text(restoring.last_transition_time),
                                    .failure = Reason::from_text(printable(restoring.reason))});
  }
  if (holds(cluster, "Restarting")) {
    found.push_back(from_condition(condition_of(cluster, "Restarting"), "restart"));
  }
  if (holds(cluster, "RequestsWaiting")) {
    found.push_back(
        {.kind = "waiting", .what = text(condition_of(cluster, "RequestsWaiting").message)});
  }
  if (is_status_old(cluster)) {
    found.push_back(
        {.kind = "change", .waits_for = "The operator has not taken up the last edit yet."});
  }
  if (found.empty() && carries_out_edit(cluster)) {
    found.push_back(from_condition(condition_of(cluster, "Reconciling"), "change"));
  }
  const auto failed =
      std::ranges::find_if(found, [](const Operation& one) { return !one.failure.empty(); });
  if (failed != found.end()) {
    std::rotate(found.begin(), failed, failed + 1);
  }
  return found;
}

}  // namespace baokeeper::plugin
