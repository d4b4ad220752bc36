// Ready, Reconciling and Stalled, as `kubectl wait`, Helm, Flux and Argo CD read them (kstatus):
// Ready while the cluster is as its spec says, Reconciling while the operator works towards that,
// Stalled while only a person can bring it there. Pure.
#include "make_condition.hpp"

#include "baokeeper/api/problem.hpp"

namespace baokeeper::status {

using api::Condition;
using api::ConditionStatus;
namespace condition = api::condition;

namespace {

api::Problem said_by(const Condition& condition) { return {condition.reason, condition.message}; }

/// What the operator is doing to bring the cluster to its spec.
api::Problem work_of(const Facts& facts) {
  using State = Upgrade::State;
  if (facts.restoring.state == Restoring::State::Running) {
    return {"Restoring", facts.restoring.message};
  }
  // Once the new servers have taken over the cluster is as spec says, however long the old ones
  // are kept.
  const bool moves = facts.moving.state == MovingIn::State::Running && !facts.moving.serves;
  if (moves || facts.moving.state == MovingIn::State::Pending) {
    return {"MovingIn", facts.moving.message};
  }
  if (facts.recovery.active) {
    return {"RecoveringQuorum", facts.recovery.message};
  }
  if (facts.standby.follows && facts.standby.reason != "Following") {
    return {facts.standby.reason, facts.standby.message};
  }
  if (!facts.initialized) {
    return {"Initializing",
            facts.progress.empty() ? "The cluster is being created." : facts.progress};
  }
  if (facts.upgrade.state == State::Running || facts.upgrade.state == State::Paused) {
    return {"Upgrading", facts.upgrade.message};
  }
  if (facts.replacing.active) {
    return facts.operation;
  }
  if (facts.upgrade.state == State::Waiting) {
    return {"UpgradePending", facts.upgrade.message};
  }
  if (facts.upgrade.begins) {
    return {"Upgrading", "The upgrade to the version that spec asks for begins."};
  }
  if (!facts.operation.reason.empty()) {
    return facts.operation;
  }
  if (!facts.restarting.empty()) {
    return {"Restarting", facts.restarting};
  }
  if (facts.seal_changes) {
    return {"ChangingSeal", "The servers are brought to another seal or unseal key."};
  }
  if (facts.shrinks) {
    return {"ServersLeaving",
            "More servers run than spec.replicas asks for. They leave one by one."};
  }
  if (!facts.observed || facts.rolls_out) {
    return {"SpecChanged", "The last change of spec is being carried out."};
  }
  if (facts.joining > 0) {
    return {"ServersJoining", "New servers are joining."};
  }
  if (!facts.read_replicas.work.empty()) {
    return {"ReadReplicasChanging", facts.read_replicas.work};
  }
  // While a server or the leader is away, condition Available says more.
  const bool available = facts.ready >= facts.replicas && facts.active.size() == 1;
  return available && facts.unserved.empty() && !facts.votes.wrong.needs_person ? facts.votes.wrong
                                                                                : api::Problem{};
}

/// It says so where the votes could not be checked.
std::string ready_message(const Facts& facts, const std::vector<Condition>& list) {
  const Condition* before = api::find(list, condition::kReady);
  constexpr std::string_view kSilent =
      "The operator cannot see who votes, because the leader does not answer.";
  if (facts.silent_leader.empty() && facts.votes.inherited && before != nullptr &&
      before->status == ConditionStatus::True && !before->message.ends_with(kSilent)) {
    return before->message;
  }
  const std::string doubt(facts.silent_leader.empty() ? std::string_view(facts.votes.unreadable)
                                                      : kSilent);
  return "The cluster is as its spec says, and every server is ready." +
         (doubt.empty() ? doubt : " " + doubt);
}

}  // namespace

void set_readiness(const api::Cluster& cluster,
                   const Facts& facts,
                   const api::Problem& stalled,
                   std::vector<Condition>& list,
                   std::string_view now) {
  const auto set = [&](std::string_view type,
                       ConditionStatus status,
                       const Reason& reason,
                       const std::string& message) {
    api::set_condition(
        list, make_condition(type, status, reason, message), cluster.generation, now);
  };
  // A refusal is about this spec. Anything else may be left from the spec before: Helm and Flux
  // would call the edit that mends it a failure, and might roll it back.
  const bool is_refused = facts.refused || cluster.profile() == api::Profile::Unset;
  if (facts.edit_may_mend && !stalled.reason.empty() && !is_refused && !facts.paused) {
    const std::string message =
        "spec was changed. The operator is finding out whether that ends " + stalled.reason + ".";
    set(condition::kReady, ConditionStatus::False, "SpecChanged", message);
    set(condition::kReconciling, ConditionStatus::True, "SpecChanged", message);
    set(condition::kStalled, ConditionStatus::False, "SpecChanged", message);
    return;
  }
  const bool goes_on = stalled.reason.empty();
  if (facts.paused && goes_on) {
    const std::string message = "spec.paused is true, so the operator does nothing.";
    set(condition::kReady, ConditionStatus::Unknown, "Paused", message);
    set(condition::kReconciling, ConditionStatus::False, "Paused", message);
    set(condition::kStalled, ConditionStatus::False, "Paused", message);
    return;
  }
  const api::Problem work = goes_on ? work_of(facts) : api::Problem{};
  if (goes_on) {
    set(condition::kStalled,
        ConditionStatus::False,
        "NotStalled",
        "Nothing has gone wrong that only a person can mend.");
  } else {
    set(condition::kStalled, ConditionStatus::True, stalled.reason, stalled.message);
  }
  if (!work.reason.empty()) {
    set(condition::kReconciling, ConditionStatus::True, work.reason, work.message);
  } else if (goes_on) {
    set(condition::kReconciling, ConditionStatus::False, "Idle", "Nothing is being changed.");
  } else {
    set(condition::kReconciling, ConditionStatus::False, "Stalled", "Condition Stalled says why.");
  }
  const Condition available = *api::find(list, condition::kAvailable);
  const Condition* replicas = api::find(list, condition::kReadReplicasReady);
  const bool lacks_replicas = replicas != nullptr && replicas->status != ConditionStatus::True;
  const api::Problem not_ready = !goes_on                                    ? stalled
                                 : !work.reason.empty()                      ? work
                                 : available.status != ConditionStatus::True ? said_by(available)
                                 : lacks_replicas                            ? said_by(*replicas)
                                                                             : facts.votes.wrong;
  if (!not_ready.reason.empty()) {
    const bool is_unknown =
        available.status == ConditionStatus::Unknown && not_ready.reason == available.reason;
    set(condition::kReady,
        is_unknown ? ConditionStatus::Unknown : ConditionStatus::False,
        not_ready.reason,
        not_ready.message);
  } else {
    set(condition::kReady, ConditionStatus::True, "AsSpecified", ready_message(facts, list));
  }
}

}  // namespace baokeeper::status
