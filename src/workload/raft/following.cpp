#include "following.hpp"

#include "../health/active_server.hpp"
#include "read_peers.hpp"
#include "read_votes.hpp"

#include "baokeeper/servers/ask.hpp"

namespace baokeeper::workload {
namespace {

/// A replaced server receives no data for ten seconds after its start. This is twice that.
constexpr std::chrono::seconds kTimeToFollow{30};

async::Task<Result<std::uint64_t>> commit_at(Pass& pass, Result<servers::Leader> leader) {
  CO_RETURN_IF_ERROR(leader);
  auto cluster = std::make_shared<const api::Cluster>(pass.cluster);
  co_return co_await servers::make_commit(pass.services.bao, cluster, leader->at, leader->token);
}

async::Task<void> await_commit(Pass& pass,
                               PodView pod,
                               std::map<int, ServerMemory>& kept,
                               std::uint64_t index,
                               async::TimePoint deadline) {
  while (true) {
    co_await ask_again(pass, pod, kept, false);
    ServerView& view = kept[pod.ordinal].view;
    view.commit_after_start = index;
    if (!view.answered || view.sealed || view.applied_index >= index ||
        pass.services.clock.now() >= deadline) {
      view.following = view.applied_index >= index;
      co_return;
    }
    co_await pass.services.clock.sleep_for(std::chrono::milliseconds{100});
  }
}

bool awaits_commit(const Observation& seen, int ordinal, const ServerMemory& server) {
  const auto pod = seen.pods.find(ordinal);
  return pod != seen.pods.end() && pod->second.may_follow() && !server.view.following &&
         !server.view.commit_after_start;
}

}  // namespace

async::Task<void> confirm_following(Pass& pass) {
  const Observation& seen = pass.observe();
  const auto leader = active_pod(seen);
  if (!leader) {
    co_return;
  }
  const async::TimePoint now = pass.services.clock.now();
  bool commit_needed = false;
  for (auto& [ordinal, server] : pass.memory.health.servers) {
    const auto pod = seen.pods.find(ordinal);
    const bool ready = pod != seen.pods.end() && pod->second.may_follow();
    server.ready_since = ready ? std::optional(server.ready_since.value_or(now)) : std::nullopt;
    const auto& commit = server.view.commit_after_start;
    const bool reached = commit && server.view.applied_index >= *commit;
    server.view.following = server.view.following || server.view.active || (ready && reached);
    commit_needed = commit_needed || awaits_commit(seen, ordinal, server);
  }
  if (!commit_needed) {
    co_return;
  }
  auto reached = co_await reach_leader(pass);
  const auto commit = co_await commit_at(pass, std::move(reached));
  const bool blind = !commit && is_lasting(commit.error());
  for (auto& [ordinal, server] : pass.memory.health.servers) {
    // Without a commit of ours only time tells that replication has come back.
    const bool long_ready = server.ready_since && now - *server.ready_since >= kTimeToFollow;
    if (awaits_commit(seen, ordinal, server) && (commit || (blind && long_ready))) {
      server.view.commit_after_start =
          commit ? *commit
                 : servers::leader_of({&seen, &seen.green}, {}).value().view().applied_index;
    }
  }
  pass.memory.rollout.blind_restarts = blind;
}

async::Task<Result<Done>> measure_servers(Pass& pass, Result<servers::Leader> leader) {
  constexpr std::chrono::seconds kTimeToApply{3};  // a slower one would hold every write up
  const auto commit = co_await commit_at(pass, std::move(leader));
  if (!commit && is_lasting(commit.error())) {
    co_await confirm_following(pass);
    co_return Done{};
  }
  CO_RETURN_IF_ERROR(commit);
  const async::TimePoint deadline = pass.services.clock.now() + kTimeToApply;
  const Observation& seen = pass.observe();
  HealthMemory& memory = pass.memory.health;
  for (const ServerSet* set : {static_cast<const ServerSet*>(&seen), &seen.green}) {
    for (const auto& [ordinal, pod] : set->pods) {
      if (servers::may_answer(pod)) {
        co_await await_commit(
            pass, pod, set == &seen ? memory.servers : memory.green_servers, *commit, deadline);
      }
    }
  }
  co_return Done{};
}

}  // namespace baokeeper::workload
