// What goes on with a cluster, from its status.
#include "output/text.hpp"
#include "view.hpp"

#include "baokeeper/base/manual.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace baokeeper::plugin {
namespace {

using kube::at;
using kube::flag_at;
using kube::number_at;
using kube::object_at;
using kube::text_at;

std::string text(std::string_view words) { return harmless(words); }

/// The two ways to go on after a stop that a person can mend.
std::string retry_words(std::string_view name, const std::string& flags) {
  return "put right why it stopped, then: " + command_for("upgrade retry", name, flags);
}

void set_failure(Operation& operation, const Object& status) {
  operation.stopped = true;
  operation.reason = Reason::from_text(text(text_at(status, {"failure", "reason"})));
  operation.problem = text(text_at(status, {"failure", "message"}));
  operation.since = text(text_at(status, {"failure", "at"}));
}

std::string done_of(const Object& upgrade) {
  const auto done = kube::array_at(upgrade, {"completedPods"}).size();
  const auto all = number_at(upgrade, {"replicas"});
  return all == 0 ? "" : std::to_string(done) + " of " + counted(all, "server") + " done";
}

Operation rolling(const Object& cluster, std::string_view name, const std::string& flags) {
  const Object& upgrade = object_at(cluster, {"status", "upgrade"});
  const auto from = text(text_at(upgrade, {"fromVersion"}));
  const auto target = text(text_at(upgrade, {"targetVersion"}));
  Operation made{.kind = "upgrade", .what = from + " to " + target};
  const auto phase = text_at(upgrade, {"phase"});
  made.step = text(phase);
  if (phase == "Pods") {
    const auto pod = text_at(upgrade, {"currentPod"});
    made.step += ", " + done_of(upgrade) + (pod.empty() ? "" : ", now " + text(pod));
  }
  made.waits_for = text(text_at(upgrade, {"waitingFor"}));
  made.since = text(text_at(upgrade, {made.waits_for.empty() ? "phaseStartedAt" : "waitingSince"}));
  const bool closed = text_at(upgrade, {"wayBack"}) == "Closed";
  const std::string back = command_for("upgrade rollback", name, flags);
  made.way_back = closed ? "Closed" : "Open";
  made.how_back = closed ? "no way back: a server of " + target +
                               " has led, so only a restore brings " + from + " back"
                         : "way back: " + back;
  if (at(upgrade, {"failure"}).is_object()) {
    set_failure(made, upgrade);
    if (made.reason == "RevertRefused") {
      made.next = "there is no way back any more. Go on to " + target + ": " +
                  command_for("upgrade", name, " " + target + flags);
    } else if (made.reason.needs_other_version()) {
      made.next = "stay with " + from + ": " + back + "\nor choose another version: " +
                  command_for("upgrade", name, " VERSION" + flags);
    } else {
      made.next = retry_words(name, flags) + (closed ? "" : "\nor go back: " + back);
    }
  }
  return made;
}

Operation blue_green(const Object& cluster, std::string_view name, const std::string& flags) {
  const Object& status = object_at(cluster, {"status", "blueGreen"});
  Operation made{.kind = "upgrade",
                 .what = text(text_at(status, {"blueVersion"})) + " to " +
                         text(text_at(status, {"greenVersion"})) + " (blue-green)"};
  made.step = text(text_at(status, {"phase"}));
  made.waits_for = text(text_at(status, {"waitingFor"}));
  made.since = text(text_at(status, {made.waits_for.empty() ? "startTime" : "waitingSince"}));
  const bool back = made.step == "RollingBack" || made.step == "RollbackCleanup";
  const bool open = text_at(status, {"wayBack"}) != "Closed";
  const std::string rollback = command_for("upgrade rollback", name, flags);
  if (!back) {
    made.way_back = open ? "Open" : "Closed";
    made.how_back = open ? "way back: " + rollback
                         : "no way back: servers of the new version have led, so it can only go on";
  }
  if (text_at(status, {"waitingReason"}) == "AwaitingPromotion") {
    made.stopped = true;
    made.reason = "AwaitingPromotion";
    made.problem = "The new servers are caught up and wait for your word.";
    made.next = "let them take over: " + command_for("upgrade promote", name, flags) +
                "\nor remove them: " + rollback;
  } else if (at(status, {"failure"}).is_object()) {
    set_failure(made, status);
    made.next = retry_words(name, flags) + (open && !back ? "\nor go back: " + rollback : "");
  }
  return made;
}

/// From servers elsewhere, which spec.moveFrom names.
Operation moving_in(const Object& cluster, std::string_view name, const std::string& flags) {
  const Object& status = object_at(cluster, {"status", "moveIn"});
  Operation made{.kind = "move", .what = "from servers elsewhere"};
  made.step = text(text_at(status, {"phase"}));
  made.waits_for = text(text_at(status, {"waitingFor"}));
  made.since = text(text_at(status, {made.waits_for.empty() ? "startTime" : "waitingSince"}));
  const bool open = text_at(status, {"wayBack"}) != "Closed";
  const std::string rollback = command_for("upgrade rollback", name, flags);
  made.way_back = open ? "Open" : "Closed";
  made.how_back = open ? "way back: " + rollback : "no way back: old servers have left";
  const auto reason = text_at(status, {"waitingReason"});
  const std::string promote = command_for("upgrade promote", name, flags);
  if (reason == "AwaitingPromotion" || reason == "AwaitingRelease") {
    const bool first = reason == "AwaitingPromotion";
    made.stopped = true;
    made.reason = Reason::from_text(text(reason));
    made.problem = first ? "The new servers have all data and wait for your word."
                         : "The new servers lead. Let clients use them, then let the old ones go.";
    made.next = (first ? "let them take over: " : "let the old servers go: ") + promote +
                "\nor go back: " + rollback;
  } else if (at(status, {"failure"}).is_object()) {
    set_failure(made, status);
    made.next = "put right what the reason names; the move then goes on by itself" +
                (open ? "\nor go back: " + rollback : std::string());
  }
  return made;
}

/// An upgrade that was taken back is over; the target is still what spec asks for.
Operation taken_back(const Object& cluster, std::string_view name, const std::string& flags) {
  const Object& target = object_at(cluster, {"status", "blueGreen", "failedTarget"});
  return {
      .kind = "upgrade",
      .what = "to " + text(text_at(target, {"version"})) + ", which was taken back",
      .since = text(text_at(target, {"at"})),
      .stopped = true,
      .reason = Reason::from_text(text(text_at(target, {"reason"}))),
      .problem = text(text_at(target, {"message"})),
      .next = "try again: " + command_for("upgrade retry", name, flags) + "\nor stay: " +
              command_for("upgrade",
                          name,
                          " " + text(text_at(cluster, {"status", "release", "version"})) + flags)};
}

Operation broken_glass(const Object& cluster, std::string_view name, const std::string& flags) {
  const Object& glass = object_at(cluster, {"status", "breakGlass"});
  return {.kind = "upgrade",
          .since = text(text_at(glass, {"enteredAt"})),
          .stopped = true,
          .reason = Reason::from_text(text(text_at(glass, {"reason"}))),
          .problem = text(text_at(glass, {"message"})),
          .next = "follow the steps that this shows: " + command_for("upgrade ack", name, flags)};
}

Operation backup(const Object& cluster) {
  const Object& active = object_at(cluster, {"status", "backup", "active"});
  return {.kind = "backup",
          .what = text(text_at(active, {"type"})),
          .step = "Job " + text(text_at(active, {"job"})),
          .since = text(text_at(active, {"startedAt"}))};
}

/// Operations that status tells of by a condition alone.
Operation from_condition(const Object& condition, std::string kind) {
  return {.kind = std::move(kind),
          .waits_for = text(text_at(condition, {"message"})),
          .since = text(text_at(condition, {"lastTransitionTime"}))};
}

/// Work during which every server may be ready. If it is in trouble, the warning says more.
bool carries_out_edit(const Object& cluster) {
  const auto reason = text_at(condition_of(cluster, "Reconciling"), {"reason"});
  return (reason == "SpecChanged" || reason == "ServersLeaving" || reason == "ChangingSeal") &&
         !holds(cluster, "Degraded");
}

}  // namespace

std::vector<Operation> operations_of(const Object& cluster, const std::string& flags) {
  const auto name = text_at(cluster, {"metadata", "name"});
  const Object& status = object_at(cluster, {"status"});
  std::vector<Operation> found;
  const auto colours = text_at(status, {"blueGreen", "phase"});
  const bool glass = flag_at(status, {"breakGlass", "active"});
  const auto move = text_at(status, {"moveIn", "phase"});
  if (!move.empty() && move != "Idle") {
    found.push_back(moving_in(cluster, name, flags));
  } else if (glass) {
    found.push_back(broken_glass(cluster, name, flags));
  } else if (!colours.empty() && colours != "Idle") {
    found.push_back(blue_green(cluster, name, flags));
  } else if (at(status, {"upgrade"}).is_object() &&
             text_at(status, {"upgrade", "phase"}) != "Done") {
    found.push_back(rolling(cluster, name, flags));
  } else if (at(status, {"blueGreen", "failedTarget"}).is_object()) {
    found.push_back(taken_back(cluster, name, flags));
  }
  const Object& upgrading = condition_of(cluster, "Upgrading");
  if (found.empty() && text_at(upgrading, {"reason"}) == "UpgradePending") {
    found.push_back(from_condition(upgrading, "upgrade"));
  }
  if (at(status, {"backup", "active"}).is_object()) {
    found.push_back(backup(cluster));
  }
  if (holds(cluster, "Restoring")) {
    const Object& restoring = condition_of(cluster, "Restoring");
    auto made = from_condition(restoring, "restore");
    if (text_at(restoring, {"reason"}) != "InProgress") {
      made.stopped = true;
      made.reason = Reason::from_text(text(text_at(restoring, {"reason"})));
      made.problem = std::exchange(made.waits_for, {});
      made.next = "decide with the command above; " +
                  manual_page("docs/recovery/restore-unknown.md") + " explains the choices.";
    }
    found.push_back(std::move(made));
  }
  if (holds(cluster, "Restarting")) {
    found.push_back(from_condition(condition_of(cluster, "Restarting"), "restart"));
  }
  const bool seen =
      number_at(status, {"observedGeneration"}) >= number_at(cluster, {"metadata", "generation"});
  const bool is_new = number_at(status, {"observedGeneration"}) <= 0;
  if (!seen && found.empty() && !is_new) {
    found.push_back(
        {.kind = "change", .waits_for = "The operator has not taken up the last edit yet."});
  }
  if (found.empty() && carries_out_edit(cluster)) {
    found.push_back(from_condition(condition_of(cluster, "Reconciling"), "change"));
  }
  std::vector<Operation> sorted;
  for (const bool stopped : {true, false}) {
    std::copy_if(found.begin(), found.end(), std::back_inserter(sorted), [&](const Operation& one) {
      return one.stopped == stopped;
    });
  }
  return sorted;
}

}  // namespace baokeeper::plugin
