#include "following.hpp"

#include "../health/active_server.hpp"
#include "read_votes.hpp"

#include "baokeeper/servers/ask.hpp"

namespace baokeeper::workload {
namespace {

/// A replaced server receives no data for ten seconds after its start. This is twice that.
constexpr std::chrono::seconds kTimeToFollow{30};

struct Commit {
  std::uint64_t index = 0;  // whoever reaches it, follows; 0: not known now
  bool no_login = false;    // nothing was written: the operator may not, and waiting will not help
};

/// A commit through the leader, or where the operator may make none how far the leader has come.
async::Task<Commit> make_commit(Pass& pass, PodView leader) {
  const bao::Endpoint at = pass.endpoint(leader);
  auto token = co_await operator_token(pass, at);
  Result<std::uint64_t> made;
  if (token) {
    made = co_await servers::make_commit(pass.services.bao,
                                         std::make_shared<const api::Cluster>(pass.cluster),
                                         at,
                                         std::move(token).value());
  } else {
    made = token.error();
  }
  if (made) {
    co_return Commit{*made, false};
  }
  if (!is_lasting(made.error())) {
    co_return Commit{};
  }
  const auto status = co_await pass.services.bao.leader(at);
  co_return Commit{status ? status->applied_index : 0, true};
}

/// One whose audit device fails is not Ready, and replicates all the same.
bool may_follow(const PodView& pod) { return pod.ready || !pod.not_serving.empty(); }

bool awaits_commit(const Observation& seen, int ordinal, const ServerMemory& server) {
  const auto pod = seen.pods.find(ordinal);
  return pod != seen.pods.end() && may_follow(pod->second) && !server.view.following &&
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
    const bool ready = pod != seen.pods.end() && may_follow(pod->second);
    server.ready_since = ready ? std::optional(server.ready_since.value_or(now)) : std::nullopt;
    const auto& commit = server.view.commit_after_start;
    const bool reached = commit && server.view.applied_index >= *commit;
    server.view.following = server.view.following || server.view.active || (ready && reached);
    commit_needed = commit_needed || awaits_commit(seen, ordinal, server);
  }
  if (!commit_needed) {
    co_return;
  }
  const Commit commit = co_await make_commit(pass, *leader);
  for (auto& [ordinal, server] : pass.memory.health.servers) {
    // Without a commit of ours only time tells that replication has come back.
    const bool long_ready = server.ready_since && now - *server.ready_since >= kTimeToFollow;
    if (commit.index != 0 && awaits_commit(seen, ordinal, server) &&
        (!commit.no_login || long_ready)) {
      server.view.commit_after_start = commit.index;
    }
  }
  pass.memory.rollout.blind_restarts = commit.no_login;
}

}  // namespace baokeeper::workload
