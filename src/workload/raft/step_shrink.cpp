// Ends servers that spec does not ask for any more, one at a time. Effects of decide_shrink.hpp.
#include "../health/active_server.hpp"
#include "../read_again.hpp"
#include "../rollout/restart_pod.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "ask_gate.hpp"
#include "decide_shrink.hpp"
#include "following.hpp"
#include "read_peers.hpp"
#include "replace_volume.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/operation.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

using Kind = ShrinkDecision::Kind;

constexpr async::Duration kShrinkPatience = std::chrono::seconds{30};
/// From the change of its label until no client is sent to a server any more.
constexpr async::Duration kLeavePatience = std::chrono::seconds{2};

async::Task<void> label(Pass& pass, PodView pod, std::string component) {
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = pod.uid;
  kube::make_at(metadata, {"labels"})[api::kComponentLabel] = component;
  const auto written = co_await pass.patch(pass.ref(kube::kPods, pod.name), std::move(patch));
  if (!written && !written.is(ErrorKind::NotFound)) {
    pass.failed(written.error(), "Pod " + pod.name + " could not be labelled");
  }
}

/// What ends a Wait. `read`: of the Raft configuration.
api::Problem blocked_shrink(const Pass& pass,
                            const ShrinkDecision& decision,
                            const Result<Done>& read,
                            const std::string& why) {
  api::Problem problem =
      degrading("ShrinkBlocked",
                fmt::format("The cluster cannot shrink to spec.replicas {} yet: {}",
                            pass.cluster.replicas(),
                            excerpt(why, 200)),
                {way::bring_back()});
  if (!read) {
    problem.ways = ways_to_read_peers(read.error());
  } else if (decision.replicas > 0) {
    problem.ways = {
        way::set("spec.replicas", decision.replicas, "Lower it again when the cluster is Ready")};
    return problem;
  } else if (!decision.awaited.empty()) {
    problem.subjects = {decision.awaited};
  }
  if (const auto& set = pass.observe().stateful_set;
      set && set->replicas > pass.cluster.replicas()) {
    problem.ways.push_back(way::set("spec.replicas", set->replicas, "Or, to keep the servers"));
  }
  return problem;
}

async::Task<Next> leave_raft(Pass& pass, std::string name) {
  const async::TimePoint now = pass.services.clock.now();
  const auto left = pass.memory.raft.left_services.try_emplace(name, now).first->second;
  if (now < left + kLeavePatience) {
    pass.requeue_after(left + kLeavePatience - now);
    co_return Next::Continue;
  }
  const PeerRemoval removal = co_await remove_peer(pass, name, "Shrink");
  if (!removal.gone) {
    pass.poll_after(removal.refused ? std::chrono::seconds{60} : std::chrono::seconds{2});
    if (pass.debounce("ShrinkBlocked", name, kShrinkPatience)) {
      pass.problem(degrading(
          "ShrinkBlocked",
          fmt::format(
              "The operator cannot remove {} from Raft: {}", name, excerpt(removal.why, 180)),
          {removal.refused ? way::create_login() : way::bring_back()}));
    }
    co_return Next::Continue;
  }
  pass.memory.raft.left_services.erase(name);
  pass.event(false,
             "ServerRemoved",
             "Shrink",
             fmt::format("{} was removed from Raft, because spec.replicas is {}. Its pod and its "
                         "volume are deleted next.",
                         name,
                         pass.cluster.replicas()));
  co_return Next::Again;
}

/// A pod that has left and is still shown: its end may have been missed.
async::Task<void> forget_ended(Pass& pass) {
  const Observation& seen = pass.observe();
  std::string names;
  for (const auto& [ordinal, pod] : seen.pods) {
    const bool left = seen.stateful_set && ordinal >= seen.stateful_set->replicas;
    names += left ? pod.name + " " : "";
  }
  if (!pass.timed_out("PodEnding", names, kShrinkPatience)) {
    co_return;
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    if (ordinal >= seen.stateful_set->replicas) {
      co_await read_again(pass, pass.ref(kube::kPods, pod.name));
    }
  }
  pass.poll_after(std::chrono::seconds{10});
}

async::Task<Next> perform(Pass& pass, ShrinkDecision decision) {
  const Observation& seen = pass.observe();
  std::string name =
      api::pod_name(pass.cluster, api::serving_revision(pass.cluster), decision.ordinal);
  const auto pod = seen.pods.find(decision.ordinal);
  const auto claim = seen.claims.find(decision.ordinal);
  if (decision.kind == Kind::StepDown) {
    if (auto leader = active_pod(seen)) {
      co_await step_down(pass, std::move(*leader), "Shrink");
    }
  } else if (decision.kind == Kind::RemovePeer) {
    co_return co_await leave_raft(pass, std::move(name));
  } else if (decision.kind == Kind::Scale) {
    pass.raft.scale_to = decision.ordinal;
    co_return Next::Again;
  } else if (decision.kind == Kind::RemoveVolume && claim != seen.claims.end()) {
    if (const auto verdict = may(quorum_in(seen), servers::Change::Retire, name); verdict.permit) {
      co_await remove_volume(pass, *verdict.permit, claim->second, "Shrink");
    }
    pass.poll_after(std::chrono::seconds{1});
  } else if (decision.kind == Kind::Replace) {
    co_await try_restart(pass,
                         api::Action::Shrink,
                         pod->second,
                         fmt::format("{} was removed from Raft, and spec.replicas asks for it "
                                     "again: it joins with an empty volume.",
                                     name));
  } else if (pod != seen.pods.end()) {
    const bool leaves = decision.kind == Kind::Leave;
    pass.memory.raft.left_services.erase(name);
    co_await label(
        pass, pod->second, std::string(leaves ? api::kLeavingComponent : api::kServerComponent));
    pass.poll_after(std::chrono::seconds{1});
  }
  co_return Next::Continue;
}

/// A leader that hangs removes nobody, and may not even say that it leads. Its pod can replace it
/// only if the server that was about to leave has its name in DNS again.
std::optional<int> stranded_by_hung_leader(const Pass& pass, const Observation& seen) {
  const bool one_hangs = std::ranges::any_of(seen.pods, [](const auto& entry) {
    return !entry.second.not_serving.empty() && !entry.second.labelled_leaving;
  });
  for (const auto& [ordinal, pod] : seen.pods) {
    if (one_hangs && pod.labelled_leaving && pass.memory.raft.left_services.contains(pod.name)) {
      return ordinal;
    }
  }
  return std::nullopt;
}

}  // namespace

async::Task<Next> step_shrink(Pass& pass) {
  const Observation& seen = pass.observe();
  const bool pending = shrink_pending(seen);
  co_await forget_ended(pass);
  if (!pass.workload.initialized || !pending ||
      api::is_blocked(api::Action::Shrink, pass.cluster)) {
    pass.memory.raft.left_services.clear();
    pass.memory.timers.reset("ShrinkBlocked");
    co_return Next::Continue;
  }
  if (const auto ordinal = stranded_by_hung_leader(pass, seen)) {
    ShrinkDecision stay{Kind::Stay, *ordinal, {}};
    co_return co_await perform(pass, std::move(stay));
  }
  co_await confirm_following(pass);
  pass.memory.raft.peers.clear();
  const auto read = co_await read_peers(pass);
  std::string why = read ? std::string() : read.error().message;
  ShrinkDecision decision = decide_shrink(pass.observe());
  if (decision.kind == Kind::Wait) {
    why = decision.message;
  }
  Next next = Next::Continue;
  const bool waits = decision.kind == Kind::Wait || decision.kind == Kind::ReadPeers;
  if (waits) {
    pass.poll_after(std::chrono::seconds{1});
    if (pass.debounce("ShrinkBlocked", why, kShrinkPatience)) {
      pass.problem(blocked_shrink(pass, decision, read, why));
    }
  } else if (decision.kind == Kind::Settled) {
    pass.memory.timers.reset("ShrinkBlocked");
  } else {
    const bool current = co_await is_spec_current(pass);
    if (current) {
      next = co_await perform(pass, std::move(decision));
    }
  }
  pass.memory.raft.peers.clear();
  co_return next;
}

}  // namespace baokeeper::workload
