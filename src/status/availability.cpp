// Condition Available: whether clients are served, and what is missing where they are not. Pure.
#include "make_condition.hpp"

#include "baokeeper/api/restore_from/restore_from.hpp"

#include <fmt/format.h>

namespace baokeeper::status {

using api::Condition;
using api::ConditionStatus;
namespace condition = api::condition;

namespace {

/// Servers are Ready without a leader, too. A cluster becomes available only with one, and stays so
/// through an election, until `unled` says that it lasts.
bool awaits_leader(const api::Cluster& cluster, const Facts& facts) {
  const auto conditions = api::parse_conditions(kube::at(cluster.status, {"conditions"}));
  const auto* before = api::find(conditions, condition::kAvailable);
  const bool was_available = before != nullptr && before->status == ConditionStatus::True;
  const bool none_leads = facts.servers_known && !facts.versions.empty() && facts.active.empty();
  if (facts.moving.state == MovingIn::State::Running) {  // an old server may lead
    return none_leads &&
           kube::text_at(cluster.status, {"moveIn", "waitingReason"}) == Reason("LeaderUnknown");
  }
  return none_leads && !was_available && facts.silent_leader.empty() &&
         facts.standby.leader.empty();
}

}  // namespace

Condition available(const api::Cluster& cluster, const Facts& facts) {
  if (cluster.profile() == api::Profile::Unset) {
    return make_condition(
        condition::kAvailable,
        ConditionStatus::False,
        "ProfileNotSet",
        "spec.profile is empty, so the operator does nothing. Set it to Development or "
        "Hardened.");
  }
  if (facts.paused) {
    return paused(condition::kAvailable,
                  "spec.paused is true, so the operator does nothing. Set it to false to go on.");
  }
  if (api::awaits_snapshot(cluster)) {
    return make_condition(condition::kAvailable,
                          ConditionStatus::False,
                          "NotReady",
                          "The cluster serves nobody until it has the data of spec.restoreFrom.");
  }
  if (!facts.unserved.empty()) {
    return make_condition(
        condition::kAvailable, ConditionStatus::False, "LeaderCannotServe", facts.unserved);
  }
  if (const api::Problem& cut_off = facts.standby.cut_off; !cut_off.reason.empty()) {
    return make_condition(
        condition::kAvailable, ConditionStatus::False, cut_off.reason, cut_off.message);
  }
  // A server that is about to be removed does not stand in for one that stays.
  const int staying = facts.ready - facts.surplus;
  const std::string count =
      staying >= facts.replicas && facts.ready > facts.replicas
          ? fmt::format(
                "{} servers are ready, and spec.replicas is {}.", facts.ready, facts.replicas)
          : fmt::format("{} of {} servers are ready.", staying, facts.replicas);
  if (facts.leaderless && facts.ready > 0) {
    return make_condition(condition::kAvailable,
                          ConditionStatus::False,
                          "NoLeader",
                          count + " None of them leads, so nothing can be read or written.");
  }
  if (facts.replicas > 0 && staying >= facts.replicas) {
    const bool all_answer =
        std::ssize(facts.versions) >= facts.ready && facts.silent_leader.empty();
    if (facts.unled && facts.initialized && facts.servers_known && !all_answer) {
      return make_condition(
          condition::kAvailable,
          ConditionStatus::Unknown,
          "LeaderNotAnswering",
          count + " None of them tells the operator that it leads, and not all of them answer. " +
              (facts.silent_leader.empty() ? "Check that the operator reaches their port 8200."
                                           : facts.silent_leader));
    }
    if (awaits_leader(cluster, facts) || (facts.unled && facts.servers_known)) {
      return make_condition(condition::kAvailable,
                            ConditionStatus::False,
                            "NoLeader",
                            count + " None of them leads yet.");
    }
    if (facts.unled && facts.initialized && !facts.refused) {
      return make_condition(condition::kAvailable,
                            ConditionStatus::Unknown,
                            "LeaderNotAnswering",
                            count + " The operator could not ask which of them leads.");
    }
    const bool told = facts.restart_blocked && !facts.restarting.empty();
    return make_condition(condition::kAvailable,
                          ConditionStatus::True,
                          "AllReplicasReady",
                          told ? count + " A restart waits: " + facts.restarting : count);
  }
  std::string message = count;
  if (facts.initialized && facts.ready > 0 && facts.joining > 0) {
    message += fmt::format(
        " {} of the others {} new and joining.", facts.joining, facts.joining == 1 ? "is" : "are");
  }
  for (const auto& more : {facts.progress, facts.restarting}) {
    message += more.empty() ? "" : " " + more;
  }
  if (!facts.problems.empty()) {
    message += " Condition Degraded says why.";
  } else if (facts.progress.empty() && facts.restarting.empty()) {
    message += " If this lasts, look at the pods that are not ready: kubectl describe pod NAME.";
  }
  return make_condition(condition::kAvailable,
                        ConditionStatus::False,
                        facts.ready == 0 ? Reason("NoReplicasReady") : Reason("NotReady"),
                        message);
}

}  // namespace baokeeper::status
