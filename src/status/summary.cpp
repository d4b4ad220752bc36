#include "baokeeper/status/summary.hpp"

#include "diagnosis/findings.hpp"
#include "make_condition.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::status {

using api::Condition;
using api::ConditionStatus;
namespace condition = api::condition;

Condition make_condition(std::string_view type,
                         ConditionStatus status,
                         Reason reason,
                         std::string message) {
  Condition made;
  made.type = type;
  made.status = status;
  made.reason = std::move(reason);
  made.message = std::move(message);
  return made;
}

Condition paused(std::string_view type, std::string message) {
  return make_condition(type, ConditionStatus::Unknown, "Paused", std::move(message));
}

bool has_no_servers(const Facts& facts) { return facts.refused && !facts.initialized; }

namespace {

bool has_served(std::string_view phase) {
  return phase == "Running" || phase == "Upgrading" || phase == "Replacing" || phase == "BackingUp";
}

/// `is_ready`: what condition Ready says of the same facts.
Condition degraded(const Facts& facts, const Diagnosis& diagnosis, bool is_ready) {
  constexpr auto kType = condition::kDegraded;
  if (const api::Problem& worst = diagnosis.degraded; !worst.reason.empty()) {
    return make_condition(kType, ConditionStatus::True, worst.reason, worst.message);
  }
  if (facts.paused) {
    return make_condition(
        kType, ConditionStatus::False, "Paused", "spec.paused is true: nobody looks for problems.");
  }
  return make_condition(kType,
                        ConditionStatus::False,
                        is_ready ? Reason("AsSpecified") : Reason("Reconciling"),
                        "No problem is known.");
}

/// A notice does not hide what the operator is doing, unless that waits for a person.
void write_diagnosis(const Diagnosis& diagnosis, const Condition& ready, kube::Object& status) {
  const bool is_shown = !diagnosis.headline.reason.empty() &&
                        (!diagnosis.degraded.reason.empty() || diagnosis.headline.needs_person ||
                         ready.status == ConditionStatus::True);
  status["reason"] = (is_shown ? diagnosis.headline.reason : ready.reason).text();
  status["message"] = is_shown ? diagnosis.headline.message : ready.message;
  if (!diagnosis.problems.empty()) {
    status["problems"] = api::to_json(diagnosis.problems);
  }
}

bool looked_at_tls(const Facts& facts) {
  return !facts.tls_reason.empty() || !facts.tls_valid_until.empty();
}

Condition tls(const api::Cluster& cluster, const Facts& facts) {
  if (cluster.profile() == api::Profile::Unset) {
    return make_condition(condition::kTlsReady,
                          ConditionStatus::False,
                          "ProfileNotSet",
                          "Not looked at: spec.profile is empty.");
  }
  if (facts.paused) {
    return paused(condition::kTlsReady, "spec.paused is true: nobody looks at the certificates.");
  }
  if (!looked_at_tls(facts)) {
    return make_condition(
        condition::kTlsReady, ConditionStatus::Unknown, "Unknown", "Not looked at yet.");
  }
  if (facts.tls_reason.empty()) {
    return make_condition(
        condition::kTlsReady,
        ConditionStatus::True,
        "Ready",
        fmt::format("The server certificate is valid until {} and carries every name.",
                    facts.tls_valid_until));
  }
  const auto status =
      facts.tls_reason == "Disabled" ? ConditionStatus::True : ConditionStatus::False;
  return make_condition(condition::kTlsReady, status, facts.tls_reason, facts.tls_message);
}

Condition moving_in(const MovingIn& moving) {
  const auto status =
      moving.state == MovingIn::State::Running ? ConditionStatus::True : ConditionStatus::False;
  return make_condition(condition::kMovingIn, status, moving.reason, moving.message);
}

constexpr std::string_view kNotStarted =
    "No server has been started yet. Condition Degraded says what has to change first.";

Condition leader(const Facts& facts) {
  if (!facts.unserved.empty()) {
    return make_condition(
        condition::kLeader, ConditionStatus::False, "LeaderCannotServe", facts.unserved);
  }
  if (facts.paused) {
    return paused(condition::kLeader, "spec.paused is true: nobody asks the servers.");
  }
  if (facts.active.size() == 1) {
    return make_condition(condition::kLeader,
                          ConditionStatus::True,
                          "LeaderFound",
                          facts.active.front() + " is active.");
  }
  if (facts.active.empty() && facts.standby.follows && !facts.standby.leader.empty()) {
    return make_condition(condition::kLeader,
                          ConditionStatus::True,
                          "LeaderFound",
                          facts.standby.leader + " of the primary is active.");
  }
  if (facts.active.size() > 1) {
    return make_condition(
        condition::kLeader,
        ConditionStatus::False,
        "MultipleLeaders",
        fmt::format(
            "{} all say that they lead, and only one of them can write. Look at the network "
            "between these pods; clients should use the Service that ends in -active.",
            fmt::join(facts.active, ", ")));
  }
  if (!facts.silent_leader.empty() && !facts.leaderless) {
    return make_condition(condition::kLeader,
                          ConditionStatus::Unknown,
                          "LeaderNotAnswering",
                          facts.silent_leader + " It is Ready, and may still serve clients.");
  }
  return make_condition(
      condition::kLeader,
      ConditionStatus::Unknown,
      "LeaderUnknown",
      std::string(has_no_servers(facts) ? kNotStarted
                                        : "No server says that it is active. A majority of the "
                                          "servers elects one within seconds; if this lasts, bring "
                                          "back the pods that are not ready."));
}

Condition initialized(const Facts& facts) {
  if (facts.initialized) {
    return make_condition(condition::kInitialized,
                          ConditionStatus::True,
                          "Initialized",
                          "The cluster was initialized once and will not be again.");
  }
  return make_condition(
      condition::kInitialized,
      ConditionStatus::False,
      "NotInitialized",
      facts.progress.empty() ? "The cluster has not been initialized yet." : facts.progress);
}

Condition sealed(const Facts& facts) {
  if (facts.paused) {
    return paused(condition::kSealed, "spec.paused is true: nobody asks the servers.");
  }
  if (!facts.servers_known || facts.versions.empty()) {
    return make_condition(
        condition::kSealed,
        ConditionStatus::Unknown,
        "Unknown",
        std::string(has_no_servers(facts) ? kNotStarted
                                          : "No server has answered. If pods are Ready, look at "
                                            "the network from the operator to them (port 8200)."));
  }
  if (facts.sealed > 0) {
    return make_condition(
        condition::kSealed,
        ConditionStatus::True,
        "Sealed",
        fmt::format(
            "{} sealed. With the right seal key a server opens itself "
            "when it starts.",
            facts.sealed == 1 ? "1 server is" : fmt::format("{} servers are", facts.sealed)));
  }
  return make_condition(condition::kSealed,
                        ConditionStatus::False,
                        "Unsealed",
                        "Every server that answered is unsealed.");
}

/// "" while nobody looks and not every server is there.
std::string phase(const api::Cluster& cluster, const Facts& facts) {
  const std::string before = cluster.phase();
  if (!facts.initialized) {
    const bool stuck = std::any_of(facts.problems.begin(),
                                   facts.problems.end(),
                                   [](const api::Problem& p) { return p.needs_person; });
    return facts.paused ? before : stuck ? "Failed" : "Initializing";
  }
  using State = Upgrade::State;
  if (facts.upgrade.state == State::Failed) {
    return "Failed";
  }
  if (facts.upgrade.state == State::Running || facts.upgrade.state == State::Paused) {
    return "Upgrading";
  }
  if (!facts.unserved.empty()) {
    return "Recovering";
  }
  if (facts.replacing.active) {
    return "Replacing";
  }
  if (!lacks_servers(cluster, facts)) {
    return facts.backup.state == Backup::State::Running ? "BackingUp" : "Running";
  }
  if (facts.paused) {
    return {};
  }
  if (before == "Initializing") {
    return before;
  }
  return has_served(before) && !facts.lacks_for_long ? "Running" : "Recovering";
}

/// The version that all servers run; the one before while they differ or are not all known. Of a
/// new cluster it is that of its first servers. Outside an upgrade, a server that is away comes
/// back with the accepted release.
std::string current_version(const api::Cluster& cluster, const Facts& facts) {
  const std::string before = cluster.current_version();
  const auto is_settled_release = [&cluster](const std::string& version) {
    return kube::text_at(cluster.status, {"release", "version"}) == version &&
           kube::object_at(cluster.status, {"upgrade"}).empty() &&
           kube::object_at(cluster.status, {"operationLock"}).empty();
  };
  const bool all_known =
      static_cast<int>(facts.versions.size()) >= facts.replicas ||
      (!before.empty() && !facts.versions.empty() && is_settled_release(facts.versions.front()));
  if (facts.versions.empty() || (!all_known && (!before.empty() || !facts.initialized))) {
    return before;
  }
  const bool same = std::all_of(facts.versions.begin(), facts.versions.end(), [&](const auto& v) {
    return v == facts.versions.front();
  });
  return same ? facts.versions.front() : before;
}

}  // namespace

bool lacks_servers(const api::Cluster& cluster, const Facts& facts) {
  // Neither a restart that the operator paces nor a server that has never served is trouble.
  const int joining = has_served(cluster.phase()) ? facts.joining : 0;
  const int expected = facts.replicas - (facts.restarting.empty() ? 0 : 1) - joining;
  return facts.replicas == 0 || facts.ready < expected;
}

kube::Object summarize_deletion(const api::Cluster& cluster,
                                const Facts& facts,
                                std::string_view now) {
  auto conditions = api::parse_conditions(kube::at(cluster.status, {"conditions"}));
  const Diagnosis diagnosis = diagnosis_of(cluster, facts, conditions, now);
  const std::string message =
      facts.problems.empty()
          ? fmt::format("The cluster is being deleted, and that waits for {}.", facts.progress)
          : "The cluster cannot be deleted yet. " + diagnosis.problems.front().message;
  api::set_condition(
      conditions,
      make_condition(condition::kAvailable, ConditionStatus::False, "Deleting", message),
      cluster.generation,
      now);
  if (!facts.problems.empty()) {
    api::set_condition(conditions, degraded(facts, diagnosis, false), cluster.generation, now);
  }
  for (const auto type : {condition::kReady, condition::kReconciling}) {
    const auto value = type == condition::kReady ? ConditionStatus::False : ConditionStatus::True;
    api::set_condition(
        conditions, make_condition(type, value, "Deleting", message), cluster.generation, now);
  }
  kube::Object status;
  for (const auto* kept : {"phase", "activeLeader", "readyReplicas", "currentVersion"}) {
    const auto* value = cluster.status.if_contains(kept);
    if (value != nullptr) {
      status[kept] = *value;
    }
  }
  status["observedGeneration"] = cluster.generation;
  write_diagnosis(diagnosis, *api::find(conditions, condition::kReady), status);
  status["conditions"] = api::to_json(conditions);
  return status;
}

kube::Object summarize(const api::Cluster& cluster, const Facts& facts, std::string_view now) {
  auto conditions = api::parse_conditions(kube::at(cluster.status, {"conditions"}));
  const auto set = [&](Condition made) {
    api::set_condition(conditions, std::move(made), cluster.generation, now);
  };
  set(available(cluster, facts));
  if (looked_at_tls(facts) || facts.paused || cluster.profile() == api::Profile::Unset ||
      api::find(conditions, condition::kTlsReady) == nullptr) {
    set(tls(cluster, facts));
  }
  set(initialized(facts));
  const bool asked = facts.servers_known || facts.paused;
  if (asked || api::find(conditions, condition::kSealed) == nullptr) {
    set(sealed(facts));
  }
  if ((asked && !facts.leadership_moves) || api::find(conditions, condition::kLeader) == nullptr) {
    set(leader(facts));
  }
  set_operations(cluster, facts, conditions, now);
  set_recovery_kit(cluster, facts, conditions, now);
  set_security(cluster, facts, conditions, now);
  set_images(cluster, facts, conditions, now);
  set_ingress(cluster, facts, conditions, now);
  set_read_replicas(cluster, facts, conditions, now);
  set_app_armor(cluster, facts, conditions, now);
  set_warnings(cluster, facts, conditions, now);
  if (facts.waiting.empty()) {
    api::remove_condition(conditions, condition::kRequestsWaiting);
  } else {
    set(make_condition(
        condition::kRequestsWaiting, ConditionStatus::True, "WaitingForTurn", facts.waiting));
  }
  if (facts.moving.state != MovingIn::State::None) {
    set(moving_in(facts.moving));
  }
  const auto truth = [](bool is) { return is ? ConditionStatus::True : ConditionStatus::False; };
  if (const Recovery& recovery = facts.recovery; !recovery.reason.empty()) {
    set(make_condition(
        condition::kQuorumRecovery, truth(recovery.active), recovery.reason, recovery.message));
  }
  if (const Replacing& replacing = facts.replacing; !replacing.reason.empty()) {
    set(make_condition(condition::kReplacingVolumes,
                       truth(replacing.active),
                       replacing.reason,
                       replacing.message));
  } else {
    api::remove_condition(conditions, condition::kReplacingVolumes);
  }
  if (const Standby& standby = facts.standby; !standby.reason.empty()) {
    set(make_condition(
        condition::kStandby, truth(standby.follows), standby.reason, standby.message));
  } else {
    api::remove_condition(conditions, condition::kStandby);
  }
  const Diagnosis diagnosis = diagnosis_of(cluster, facts, conditions, now);
  set_readiness(cluster, facts, diagnosis.stalled, conditions, now);
  const Condition ready = *api::find(conditions, condition::kReady);
  set(degraded(facts, diagnosis, ready.status == ConditionStatus::True));

  kube::Object status;
  write_diagnosis(diagnosis, ready, status);
  if (const std::string now_in = phase(cluster, facts); !now_in.empty()) {
    status["phase"] = now_in;
  }
  const std::int64_t observed =
      facts.observed ? cluster.generation : kube::number_at(cluster.status, {"observedGeneration"});
  if (observed != 0) {
    status["observedGeneration"] = observed;
  }
  status["readyReplicas"] = facts.ready;
  if (facts.read_replicas.shown) {
    status["readReplicas"] = to_json(facts.read_replicas);
  }
  std::string leader_now;
  if (facts.servers_known && !facts.leadership_moves) {
    leader_now = facts.active.size() == 1 ? facts.active.front() : "";
  } else if (!facts.paused) {
    leader_now = kube::text_at(cluster.status, {"activeLeader"});
  }
  if (!leader_now.empty()) {
    status["activeLeader"] = leader_now;
  }
  const std::string version = current_version(cluster, facts);
  if (!version.empty()) {
    status["currentVersion"] = version;
  }
  status["conditions"] = api::to_json(conditions);
  return status;
}

}  // namespace baokeeper::status
