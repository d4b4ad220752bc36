// Reports a server that runs and receives no writes. Its pod is Ready and it has its vote, but it
// holds no copy of what is acknowledged, and the quorum cannot count on it.
//
// A server that is behind the leader at a resync is asked again until it has reached the leader's
// index of that time. That needs no login and no request to Kubernetes.
#include "../health/active_server.hpp"
#include "../rollout/decide_rollout.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "change_votes.hpp"
#include "read_votes.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr Reason kNotFollowing = "NotFollowing";
/// Longer than it takes to report a server that was removed from Raft, which says more.
constexpr std::chrono::seconds kTimeToMove{90};
constexpr std::chrono::seconds kBetweenIndexChecks{30};

/// Restarts and operations wait for each server to follow, and report it themselves.
bool is_replication_watched(const Pass& pass, const Observation& seen) {
  return (api::is_locked(pass.cluster) && !api::is_in(api::State::BackingUp, pass.cluster)) ||
         rollout_pending(seen);
}

void note_servers_behind(Pass& pass, const Observation& seen, const PodView& leader) {
  const auto front = seen.servers.find(leader.ordinal);
  for (const auto& [ordinal, server] : seen.servers) {
    if (front != seen.servers.end() && ordinal < wanted_voters(seen) && server.answered &&
        !server.sealed && server.applied_index < front->second.applied_index) {
      pass.memory.raft.behind.try_emplace(seen.pods.at(ordinal).start(),
                                          front->second.applied_index);
    }
  }
}

bool has_problem(const Pass& pass, const Reason& reason) {
  return std::ranges::count(pass.problems.current(), reason, &api::Problem::reason) > 0;
}

}  // namespace

async::Task<Next> step_replication(Pass& pass) {
  const Observation& seen = pass.observe();
  const auto leader = active_pod(seen);
  const bool applies = pass.workload.initialized && keeps_votes(pass.cluster) && leader &&
                       !is_replication_watched(pass, seen) &&
                       !has_problem(pass, "ServerNotInCluster");
  if (applies && pass.full) {
    note_servers_behind(pass, seen, *leader);
  }
  const std::map<std::string, std::uint64_t> behind = std::exchange(pass.memory.raft.behind, {});
  std::vector<std::string> names;
  std::string indexes;  // the timer starts again whenever one of them moves
  for (const auto& [ordinal, pod] : seen.pods) {
    const auto target = behind.empty() ? behind.end() : behind.find(pod.start());
    if (!applies || target == behind.end() || !runs_server(seen, ordinal)) {
      continue;
    }
    const auto answer =
        co_await servers::ask_server(pass.services.clock, pass.services.bao, pass.endpoint(pod));
    if (answer.answered && !answer.sealed && answer.applied_index < target->second) {
      pass.memory.raft.behind.insert(*target);
      names.push_back(pod.name);
      indexes += fmt::format("{} {} ", pod.name, answer.applied_index);
      pass.poll_after(kBetweenIndexChecks);
    }
  }
  if (pass.debounce(kNotFollowing, indexes, kTimeToMove)) {
    api::Problem problem = degrading(
        kNotFollowing,
        fmt::format("The leader's writes do not reach {}. Check port 8201 between the pods.",
                    some_of(names)),
        {way::repair(),
         way::read_log(names.front()),
         way::wipe(names.front(), "Only if bao operator raft list-peers does not list it")},
        names);
    pass.facts.votes.wrong = problem;
    pass.facts.votes.wrong.needs_person = true;
    pass.problem(std::move(problem));
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
