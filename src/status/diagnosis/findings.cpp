#include "findings.hpp"

#include "../make_condition.hpp"

#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/api/warnings/warnings.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::status {
namespace {

using api::Remedy;
using Findings = std::vector<Finding>;

void add_faults(const Facts& facts,
                const std::vector<api::Condition>& conditions,
                Findings& found) {
  const api::Condition* available = api::find(conditions, api::condition::kAvailable);
  const bool serves = available != nullptr && (available->status == api::ConditionStatus::True ||
                                               available->reason == "LeaderNotAnswering");
  for (const api::Problem& problem : facts.problems) {
    const bool holds_cluster =
        problem.reason == "RestoreUnknown" || problem.reason == "RestoreHoldOrphaned";
    const bool blocks = !serves || holds_cluster || problem.reason.blocks_ready();
    found.push_back(
        {problem, Finding::Kind::Fault, facts.refused || (problem.needs_person && blocks)});
  }
  if (available != nullptr && available->reason == "ProfileNotSet" && facts.problems.empty()) {
    found.push_back({{available->reason, available->message, true}, Finding::Kind::Fault, true});
  }
  if (facts.settings_fail) {  // the problem of its server tells the cause, and comes first
    found.push_back({{"SettingsFail", facts.restarting, true}, Finding::Kind::Notice, true});
  }
}

void add_upgrade(const Upgrade& upgrade, Findings& found) {
  const auto add = [&](const Reason& reason, Finding::Kind kind, bool stalls) {
    const bool waits = !upgrade.ways.empty() && upgrade.ways.front().action == Remedy::Wait;
    found.push_back({{.reason = reason,
                      .message = upgrade.message,
                      .needs_person = !waits,
                      .ways = upgrade.ways},
                     kind,
                     stalls});
  };
  if (!upgrade.degraded_reason.empty()) {
    add(upgrade.degraded_reason, Finding::Kind::Stop, upgrade.state == Upgrade::State::Failed);
  } else if (upgrade.state == Upgrade::State::TakenBack) {
    // Spec still asks for a release that is not tried again by itself.
    add(upgrade.reason, Finding::Kind::Notice, true);
  } else if (upgrade.reason == "AwaitingPromotion") {
    add(upgrade.reason, Finding::Kind::Notice, false);
  }
}

/// Nothing is wrong, and nothing goes on before a person has decided.
void add_decisions(const api::Cluster& cluster, const Facts& facts, Findings& found) {
  const auto add = [&found](
                       const Reason& reason, std::string message, std::vector<api::WayOut> ways) {
    found.push_back(
        {{reason, std::move(message), true, {}, std::move(ways)}, Finding::Kind::Notice});
  };
  if (facts.paused) {
    add("Paused",
        "spec.paused is true, so the operator repairs nothing and looks for no problems.",
        {{.action = Remedy::Resume, .when = "When you are done with your own work"}});
  }
  // Nobody asks the servers meanwhile, but their pods tell enough.
  if (facts.paused && facts.initialized && facts.replicas > 0 &&
      2 * facts.ready <= facts.replicas && !facts.standby.follows) {
    add("QuorumLost",
        fmt::format("Only {} of {} servers {} Ready, which is no quorum. The cluster is paused, so "
                    "the operator repairs nothing.",
                    facts.ready,
                    facts.replicas,
                    facts.ready == 1 ? "is" : "are"),
        {{.action = Remedy::Resume, .when = "If you are not working on the servers yourself"}});
  }
  if (facts.recovery.active && facts.recovery.reason == "AwaitingApproval") {
    add(facts.recovery.reason, facts.recovery.message, {});
  }
  const MovingIn& move = facts.moving;
  if (move.reason == "AwaitingPromotion" || move.reason == "AwaitingRelease") {
    std::vector<api::WayOut> ways{{Remedy::Promote}};
    if (text_at(cluster.status, schema::kStatus.moveIn.wayBack) != "Closed") {
      ways.push_back({Remedy::Rollback});
    }
    add(move.reason, move.message, std::move(ways));
  }
  if (move.state == MovingIn::State::TakenBack &&
      at(cluster.spec, schema::kSpec.moveFrom).is_object()) {
    add(move.reason, move.message, {{Remedy::Retry}});
  }
}

/// These conditions keep their value while a pass cannot look, so they are read and not their
/// facts.
void add_conditions(const std::vector<api::Condition>& conditions, Findings& found) {
  using api::ConditionStatus;
  namespace type = api::condition;
  for (const auto& [name, bad] :
       {std::pair(type::kRecoveryKitReady, ConditionStatus::False),
        std::pair(type::kImagesVerified, ConditionStatus::False),
        std::pair(type::kIngressReady, ConditionStatus::False),
        std::pair(type::kRestarting, ConditionStatus::False),
        std::pair(type::kNodeSecurityCapabilityMismatch, ConditionStatus::True)}) {
    if (const auto* one = api::find(conditions, name); one != nullptr && one->status == bad) {
      found.push_back({{one->reason, one->message}, Finding::Kind::Notice});
    }
  }
}

void add_notices(const api::Cluster& cluster, const Facts& facts, Findings& found) {
  const auto add = [&found](api::Problem problem, Finding::Kind kind = Finding::Kind::Notice) {
    found.push_back({std::move(problem), kind});
  };
  std::ranges::for_each(facts.notices, add);
  std::ranges::for_each(security_risks(cluster, facts), add);
  const api::WarningsStatus warnings = api::warnings_status(cluster.status);
  for (const api::Warning& warning : warnings.active) {
    add({warning.reason, warning.message});
  }
  for (const api::Warning& warning : warnings.unchecked) {
    add({warning.reason, warning.message}, Finding::Kind::Remark);
  }
  if (facts.refused) {
    return;
  }
  for (const api::FieldProblem& field : api::notices(cluster)) {
    add({.reason = field.reason,
         .message = field.message,
         .ways = {{Remedy::EditSpec, field.path}}},
        Finding::Kind::Remark);
  }
  if (cluster.profile() == api::Profile::Hardened && facts.initialized && !facts.standby.follows &&
      !at(cluster.spec, schema::kSpec.backup).is_object()) {
    add({.reason = "NoBackups",
         .message =
             "spec.backup is not set, so nothing brings the data back if the volumes are lost.",
         .ways = {{Remedy::EditSpec, "spec.backup"}}});
  }
}

Situation situation_of(const api::Cluster& cluster, const Facts& facts) {
  Situation situation{.is_leaderless = facts.leaderless || !facts.unserved.empty()};
  if (!facts.recovery.active) {
    return situation;
  }
  // The survey asks for approval within moments, and this pass may be slower than that.
  const bool is_approved = api::recovery_phase(cluster) >= api::RecoveryPhase::Fencing;
  if (is_approved && facts.recovery.reason == "RecoveringQuorum") {
    situation.recovery = {{.action = Remedy::Wait, .when = "While the recovery runs"}};
  } else {
    situation.recovery = {{.action = Remedy::Recover, .when = "To go on with the recovery"}};
  }
  if (!is_approved) {
    situation.recovery.push_back({Remedy::Annotate,
                                  std::string(api::kRecoverAnnotation),
                                  "",
                                  "If the servers can come back after all, which loses nothing, to "
                                  "cancel the recovery"});
  }
  return situation;
}

}  // namespace

Diagnosis diagnosis_of(const api::Cluster& cluster,
                       const Facts& facts,
                       const std::vector<api::Condition>& conditions,
                       std::string_view now_text) {
  Findings found;
  add_faults(facts, conditions, found);
  if (!cluster.deleting) {
    add_upgrade(facts.upgrade, found);
    add_decisions(cluster, facts, found);
    add_conditions(conditions, found);
    add_notices(cluster, facts, found);
  }
  const auto now = parse_rfc3339(now_text);
  return diagnose(std::move(found),
                  situation_of(cluster, facts),
                  api::ranked_problems(cluster.status),
                  now ? *now : std::chrono::system_clock::time_point{});
}

}  // namespace baokeeper::status
