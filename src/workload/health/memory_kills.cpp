#include "memory_kills.hpp"

#include "../steps.hpp"
#include "../ways.hpp"
#include "active_server.hpp"
#include "decide_trouble.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/ask.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

constexpr Reason kRanOutOfMemory = "ServerRanOutOfMemory";
constexpr std::chrono::hours kMemoryKillLasts{24};
constexpr std::chrono::minutes kMemoryKillIsNews{10};
constexpr std::int64_t kManyLeases = 1000;
/// A new leader shows the number of leases after 10 to 20 s.
constexpr std::chrono::seconds kTimeToCountLeases{30};
constexpr std::chrono::seconds kBetweenLeaseCounts{5};

/// The pod that was killed last, if that still counts.
const PodView* killed_for_memory(const Observation& seen) {
  const PodView* last = nullptr;
  for (const auto& [ordinal, pod] : seen.pods) {
    if (pod.end_reason == "OOMKilled" && !pod.deleting &&
        seen.now - pod.ended_at < kMemoryKillLasts &&
        (last == nullptr || pod.ended_at > last->ended_at)) {
      last = &pod;
    }
  }
  return last;
}

api::Problem memory_kill_problem(const PodView& pod, const MemoryKill& kill) {
  Ways ways{way::edit(
      pod.memory_limit.empty() ? "spec.resources.requests.memory" : "spec.resources.limits.memory",
      "To give the servers more memory")};
  if (kill.leases.value_or(kManyLeases) >= kManyLeases) {
    ways.push_back({.action = api::Remedy::ListLeases,
                    .when = "To find a client that creates leases or tokens without end"});
  }
  return degrading(
      kRanOutOfMemory,
      fmt::format(
          "{} was killed for memory at {}, {}.{}",
          pod.name,
          format_rfc3339(pod.ended_at),
          pod.memory_limit.empty() ? "when node " + pod.node + " ran out of it"
                                   : "with a limit of " + pod.memory_limit,
          kill.leases ? fmt::format(" OpenBao keeps {} leases in memory.", *kill.leases) : ""),
      std::move(ways),
      {pod.name});
}

async::Task<Result<std::int64_t>> read_lease_count(Pass& pass, PodView leader) {
  auto login = co_await operator_login(pass, pass.endpoint(leader));
  CO_RETURN_IF_ERROR(login);
  co_return co_await pass.services.bao.count_leases(pass.endpoint(leader), std::move(login->token));
}

}  // namespace

async::Task<Next> step_memory_kills(Pass& pass) {
  const Observation& seen = pass.observe();
  const PodView* pod = killed_for_memory(seen);
  MemoryKill& kill = pass.memory.health.memory_kill;
  async::Clock& clock = pass.services.clock;
  if (pod == nullptr) {
    co_return Next::Continue;
  }
  if (kill.at != pod->ended_at) {
    // Servers that are killed one after the other must not put the report off for ever.
    const bool waits = kill.at != WallTime{} && !kill.counted;
    kill = {.at = pod->ended_at,
            .count_until = waits ? kill.count_until : clock.now() + kTimeToCountLeases};
  }
  const auto leader = active_pod(seen);
  if (!kill.counted && leader && clock.now() >= kill.next_count) {
    kill.next_count = clock.now() + kBetweenLeaseCounts;
    const auto leases = co_await async::with_deadline<std::int64_t>(
        clock, clock.now() + kBetweenLeaseCounts, read_lease_count(pass, *leader));
    kill.leases = leases ? std::optional(*leases) : std::nullopt;
    kill.counted = leases.ok() || leases.is(ErrorKind::Forbidden);
  }
  kill.counted = kill.counted || clock.now() >= kill.count_until;
  if (!kill.counted) {
    pass.requeue_after(kBetweenLeaseCounts);
  }
  co_return Next::Continue;
}

void note_memory_kill(Pass& pass) {
  const Observation& seen = pass.observe();
  const PodView* pod = killed_for_memory(seen);
  // Of a pod that does not run, its own trouble says the same.
  if (pod == nullptr || pod_trouble(*pod, seen.now) == "OOMKilled") {
    return;
  }
  MemoryKill& kill = pass.memory.health.memory_kill;
  if (kill.at != pod->ended_at || !kill.counted) {
    pass.problems.unchanged(kRanOutOfMemory);
    return;
  }
  api::Problem problem = memory_kill_problem(*pod, kill);
  // Otherwise it becomes the reason of Degraded, which has an Event of its own.
  const bool is_hidden =
      !pass.problems.current().empty() || pass.problems.is_reported(kRanOutOfMemory);
  if (!std::exchange(kill.told, true) && is_hidden && seen.now - kill.at < kMemoryKillIsNews) {
    pass.event(true, kRanOutOfMemory, "Reconcile", problem.message);
  }
  pass.problem(std::move(problem));
}

}  // namespace baokeeper::workload
