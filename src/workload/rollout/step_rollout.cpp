// Restarts servers for a changed template, one by one, never more than the quorum bears. Effects of
// decide_rollout.hpp.
#include "../health/active_server.hpp"
#include "../objects/live_set.hpp"
#include "../raft/ask_gate.hpp"
#include "../raft/decide_shrink.hpp"
#include "../raft/following.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "decide_rollout.hpp"
#include "restart_pod.hpp"
#include "template_doubt.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace baokeeper::workload {
namespace {

using RolloutDecisionKind = RolloutDecision::Kind;

constexpr async::Duration kTellPatience = std::chrono::seconds{30};
/// A leader that leads on for so long, although it was asked, restarts as it is.
constexpr async::Duration kHandOverPatience = std::chrono::minutes{1};
/// One that got leadership back so often is not asked again. Each time nobody serves for ten
/// seconds.
constexpr int kReturns = 2;
/// Once it is told, a restart that waits is in no hurry.
constexpr std::chrono::seconds kRarely{10};
constexpr const char* kShrinkFirst = "ShrinkFirst";

/// A restart that stands still is told where every server is Ready, too: nothing else shows it.
/// `why`: "" while it goes on.
void note_waiting(Pass& pass, const std::string& why) {
  pass.rollout.restart_waits = why;
  pass.facts.restart_blocked = pass.timed_out("RestartWaits", why, kTellPatience);
}

/// Whether the leader, which is to restart last, has led again each time after it handed over.
bool leads_again(Pass& pass, const Observation& seen, int leader) {
  HandOverMemory& before = pass.memory.rollout.restart_hand_over;
  if (before.revision != seen.stateful_set->update_revision) {
    before = {seen.stateful_set->update_revision, {}, 0};
  }
  if (before.asked_at && seen.servers.at(leader).leads_since > *before.asked_at) {
    before.asked_at.reset();
    ++before.returns;
  }
  return before.returns >= kReturns;
}

/// A removal and a restart together can cost the quorum, so restart_goes_first() orders them. A
/// shrink that makes no progress does not hold the restart back: it may need the changed template.
bool waits_for_shrink(Pass& pass, const Observation& seen) {
  constexpr std::chrono::minutes kLongestStep{1};
  const int running = seen.stateful_set ? seen.stateful_set->replicas : 0;
  const bool shrinks =
      running > api::serving_colour(seen.cluster).replicas && !restart_goes_first(seen);
  const auto leaving = std::ranges::count_if(
      seen.pods, [](const auto& entry) { return entry.second.labelled_leaving; });
  const std::string progress = shrinks ? fmt::format("{} {}", running, leaving) : "";
  return !pass.timed_out(kShrinkFirst, progress, kLongestStep) && shrinks;
}

/// A StatefulSet controller that is away restarts what the partition lets through when it is back,
/// whatever has failed since the gate was asked.
bool has_permit_expired(Pass& pass, const Observation& seen) {
  constexpr std::chrono::seconds kPermitLasts{10};
  const auto& set = seen.stateful_set;
  const auto next = set ? seen.pods.find(set->partition) : seen.pods.end();
  const bool is_open = next != seen.pods.end() && !set->status_is_current && !set->on_delete &&
                       next->second.ready && !next->second.deleting &&
                       next->second.revision != set->update_revision;
  return pass.timed_out("RestartPermitted", is_open ? next->second.uid : "", kPermitLasts);
}

/// The pod that `decision` would restart, or null.
const PodView* next_to_restart(const Observation& seen, const RolloutDecision& decision) {
  const bool deletes = decision.kind == RolloutDecisionKind::Delete;
  const bool lowers =
      decision.kind == RolloutDecisionKind::Lower || decision.kind == RolloutDecisionKind::HandOver;
  const auto pod = seen.pods.find(deletes ? decision.ordinal : decision.partition);
  const bool restarts =
      pod != seen.pods.end() &&
      (deletes || (lowers && pod->second.revision != seen.stateful_set->update_revision));
  return restarts ? &pod->second : nullptr;
}

/// Another key or seal takes several rounds of restarts, which would look like a loop otherwise.
std::string purpose_of(const status::WorkloadStatus& workload) {
  const auto& rotation = workload.key_rotation;
  if (rotation && rotation->stage != api::KeyRotation::Stage::Over) {
    return fmt::format("for the new unseal key, round {} of 3",
                       static_cast<int>(rotation->stage) + 1);
  }
  if (workload.seal_change) {
    return fmt::format("for the new seal, round {} of 2", workload.seal_change->both ? 1 : 2);
  }
  return "with changed settings";
}

void ask_for_step_down(Pass& pass, int leader) {
  note_waiting(pass, {});
  pass.problem(stalling("SealChanged",
                        fmt::format("The seal change waits for the leader {} to step down before "
                                    "it restarts, and the operator could not make it do so.",
                                    pass.observe().pod_name(leader)),
                        {way::run_bao("operator step-down")}));
}

/// How far a restart has come, for whoever watches one that is only routine.
std::string progress_of(const Pass& pass, const Observation& seen) {
  const auto done = std::count_if(seen.pods.begin(), seen.pods.end(), [&](const auto& entry) {
    return entry.second.ready && entry.second.revision == seen.stateful_set->update_revision;
  });
  return fmt::format("Servers restart one by one {}: {} of {} done.",
                     purpose_of(pass.workload),
                     done,
                     seen.stateful_set->replicas);
}

}  // namespace

async::Task<Next> step_rollout(Pass& pass) {
  if (!rollout_pending(pass.observe()) || api::is_blocked(api::Action::Restart, pass.cluster)) {
    note_waiting(pass, {});
    pass.memory.timers.reset(kShrinkFirst);
    co_return Next::Continue;
  }
  if (pass.workload.initialized && !prerequisites_met(pass)) {
    note_waiting(pass, {});  // the step that reads those Secrets reports what is wrong
    pass.facts.restarting =
        progress_of(pass, pass.observe()) +
        " The next one waits until the Secrets that it starts with can be used.";
    co_return Next::Continue;
  }
  if (pass.workload.initialized) {
    pass.facts.restarting = progress_of(pass, pass.observe());
    co_await confirm_following(pass);
  }
  const Observation& seen = pass.observe();
  if (pass.workload.initialized && has_permit_expired(pass, seen)) {
    pass.rollout.partition = partition_of_pods(seen);
    co_return Next::Again;
  }
  RolloutDecision decision = decide_rollout(seen);
  if (waits_for_shrink(pass, seen) && (decision.kind == RolloutDecisionKind::Lower ||
                                       decision.kind == RolloutDecisionKind::HandOver)) {
    note_waiting(pass, {});
    pass.facts.restarting += " The next one waits until the surplus servers have left.";
    co_return Next::Continue;
  }
  if (decision.kind == RolloutDecisionKind::HandOver &&
      leads_again(pass, seen, decision.partition)) {
    decision = nobody_else_leads(seen, decision.partition);
  }
  const PodView* next = next_to_restart(seen, decision);
  GateAnswer gate;
  if (next != nullptr) {
    gate = co_await ask_gate(pass, servers::Change::Restart, *next, outages_for(seen, *next));
    if (!gate.permit) {
      decision = {RolloutDecisionKind::Wait, 0, 0, gate.reason, gate.message};
    }
  }
  if (decision.kind == RolloutDecisionKind::Wait && restart_goes_first(seen)) {
    decision.message += " Surplus servers leave after the restart.";
  }
  const bool hands_over = decision.kind == RolloutDecisionKind::HandOver;
  const bool leads_on = pass.timed_out("HandOver", hands_over ? "asked" : "", kHandOverPatience);
  if (hands_over && (!leads_on || must_hand_over(seen))) {
    PodView leader = seen.pods.at(decision.partition);
    const HandOver outcome = co_await step_down(pass, std::move(leader), "Restart");
    if (outcome == HandOver::Asked) {
      pass.memory.rollout.restart_hand_over.asked_at = pass.services.clock.wall_now();
    }
    // Between two refusals lies a pause, in which the request to a person has to stand.
    const bool needs_person =
        must_hand_over(pass.observe()) &&
        (leads_on || (outcome == HandOver::NotNow && pass.problems.is_reported("SealChanged")));
    if (outcome != HandOver::Refused && !needs_person) {
      note_waiting(pass, {});
      pass.facts.restarting += " The leader is the last, and hands over to another server first.";
      co_return Next::Continue;
    }
  }
  if (hands_over && must_hand_over(pass.observe())) {
    ask_for_step_down(pass, decision.partition);
    co_return Next::Continue;
  }
  if (hands_over) {
    decision.kind = RolloutDecisionKind::Lower;
  }
  note_waiting(pass, decision.kind == RolloutDecisionKind::Wait ? decision.message : std::string());
  if (decision.kind == RolloutDecisionKind::Lower) {
    // A partition that was raised for another reason falls without restarting anybody.
    if (gate.permit) {
      note_restart(pass, *gate.permit, *next, next->name + " restarts with the new settings.");
    }
    // Rendering writes it, so that the StatefulSet has one writer.
    pass.rollout.partition = decision.partition;
    co_return Next::Again;
  } else if (decision.kind == RolloutDecisionKind::Admit) {
    pass.rollout.partition = seen.stateful_set->partition;
    pass.rollout.on_delete = true;
    co_return Next::Again;
  } else if (decision.kind == RolloutDecisionKind::Delete) {
    co_await restart_pod(pass, gate.permit.value(), *next, decision.message);
    pass.requeue_after(std::chrono::seconds{1});
  } else if (decision.kind == RolloutDecisionKind::Wait) {
    pass.facts.restarting = fmt::format("{} {}", progress_of(pass, seen), decision.message);
    pass.facts.settings_fail = decision.reason == kTemplateFails;
    pass.rollout.restart_waits_for = decision.reason;
    if (pass.memory.rollout.blind_restarts && decision.reason == "ServerNotBack") {
      pass.facts.restarting +=
          " Without a login to OpenBao, the operator waits 30 s after each restart.";
    }
    const bool soon = decision.reason == "ServerNotBack" || decision.reason == "LeaderUnknown" ||
                      (!gate.permit && next != nullptr && gate.reason != "SealNotAnswering");
    pass.poll_after(pass.facts.restart_blocked && !pass.memory.rollout.blind_restarts ? kRarely
                    : soon ? std::chrono::seconds{1}
                           : std::chrono::seconds{5});
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
