#include "raft_facts.hpp"

#include "../health/decide_trouble.hpp"
#include "move_facts.hpp"
#include "raft_ways.hpp"

#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// Two sites that take writes are worth knowing early, but every switch-over looks so for a moment.
constexpr std::chrono::seconds kDivergedPatience{10};

status::Standby describe_role(const api::StandbyStatus& status, const std::string& peer) {
  using enum api::StandbyPhase;
  status::Standby facts;
  facts.follows = status.phase != Leading;
  facts.leader = facts.follows ? status.peer_leader : std::string();
  if (status.phase == Leading) {
    facts.reason = "Leading";
    facts.message = fmt::format("This cluster is the primary, and {} its standby.", peer);
  } else if (status.phase == Following) {
    facts.reason = "Following";
    facts.message =
        fmt::format("This cluster is the standby of {}. status.standby has its lag.", peer);
  } else if (status.phase == Joining) {
    facts.reason = "JoiningPrimary";
    facts.message = fmt::format("The servers join {} without votes.", peer);
  } else {
    facts.reason = "SwitchingOver";
    facts.message = status.phase == TakingOver ? fmt::format("The votes move here from {}.", peer)
                                               : fmt::format("The votes move to {}.", peer);
  }
  return facts;
}

}  // namespace

void note_move(Pass& pass) {
  pass.facts.moving = move_facts(pass.cluster);
  if (auto trouble = move_trouble(pass.cluster)) {
    pass.problem(std::move(*trouble));
  }
}

void note_recovery(Pass& pass) {
  const auto status = api::recovery_status(pass.cluster);
  if (!status) {
    return;
  }
  status::Recovery& facts = pass.facts.recovery;
  facts.active = status->phase != api::RecoveryPhase::Idle;
  if (!facts.active && !status->message.empty()) {
    facts.reason = status->completed_at ? Reason("RecoveryCompleted") : Reason("RecoveryEnded");
    facts.message = status->message;
  } else if (facts.active && !status->waiting_reason.empty()) {
    facts.reason = status->waiting_reason;
    facts.message = status->waiting_for;
  } else if (facts.active) {
    facts.reason = "RecoveringQuorum";
    facts.message =
        fmt::format("The recovery is in phase {}; status.recovery says what it waits for.",
                    api::to_string(status->phase));
  }
  if (api::are_servers_fenced(pass.cluster)) {
    pass.memory.objects.made.clear();  // it was the operator that deleted the StatefulSets
  }
  if (facts.reason == "RecoveryBlocked") {
    pass.problem({.reason = facts.reason,
                  .message = facts.message,
                  .needs_person = true,
                  .ways = ways_of_recovery(pass, *status)});
  }
  // Without servers no check finds anything, and the outage is not over.
  if (facts.active && pass.facts.active.empty() && pass.problems.current().empty()) {
    for (const Reason& reason : {Reason("QuorumLost"),
                                 Reason("NoLeaderElected"),
                                 Reason("DataLost"),
                                 Reason("RaftKnowsOldNames")}) {
      pass.problems.unchanged(reason);
    }
  }
}

void note_standby(Pass& pass) {
  if (!pass.cluster.status.contains("standby")) {
    return;
  }
  const auto status = api::standby_status(pass.cluster).value_or(api::StandbyStatus{});
  pass.facts.standby = describe_role(status, status.peer ? status.peer->name : "its peer");
  const Reason& reason = status.waiting_reason;
  const bool diverged = status.has_diverged();
  const bool lags = reason == "StandbyLagging";  // that has had its time
  const bool lasts =
      pass.debounce(reason.empty() ? Reason("StandbyBlocked") : reason,
                    pass.facts.paused ? std::string_view() : std::string_view(reason),
                    lags || status.was_ahead ? std::chrono::seconds{1}
                    : diverged               ? kDivergedPatience
                                             : kTroublePatience,
                    "Standby");
  // Ready ends before Degraded begins, as in a cluster that has lost a leader of its own.
  constexpr std::chrono::seconds kElection{4};
  const bool is_unled = reason == "PrimaryUnreachable";
  const bool stays_unled = pass.timed_out("PrimaryUnled", is_unled ? "unled" : "", kElection);
  if (lasts) {
    pass.problem({.reason = reason,
                  .message = status.waiting_for,
                  .needs_person = !lags && !is_unled && reason != "StandbyMissing",
                  .ways = ways_of_standby(pass, status)});
  }
  if ((stays_unled || (lasts && (lags || is_unled))) && pass.workload.initialized) {
    const std::string since =
        status.behind_since
            ? fmt::format("It has the writes up to {}. ", format_rfc3339(*status.behind_since))
            : std::string();
    pass.facts.standby.cut_off = {reason, since + status.waiting_for};
  }
}

}  // namespace baokeeper::workload
