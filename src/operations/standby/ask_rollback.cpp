#include "ask_rollback.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/servers/judge.hpp"

#include <algorithm>

namespace baokeeper::operations::standby {
namespace {

/// A leader may not know for so long that it has a successor.
constexpr std::chrono::seconds kTimeToLearnOfElection{5};
constexpr std::chrono::minutes kTimeToReconnect{1};
constexpr std::chrono::seconds kLagOfCaughtUp{2};

bool has_lasted(std::optional<async::TimePoint>& since,
                bool holds,
                async::TimePoint now,
                async::Duration least) {
  since = holds ? std::optional(since.value_or(now)) : std::nullopt;
  return since && now - *since >= least;
}

/// A leader has every entry that any server has applied. The server answered before the leader is
/// asked here, so writes in between do no harm.
async::Task<bool> lacks_index(const Services& services, bao::Endpoint leader, std::uint64_t index) {
  const auto front =
      co_await async::with_deadline<bao::LeaderStatus>(services.clock,
                                                       services.clock.now() + servers::kPatience,
                                                       services.bao.leader(std::move(leader)));
  const bool lacks = front && front->is_self && index > front->committed_index;
  co_return lacks;
}

async::Task<bool> finds_no_leader(const Services& services, bao::Endpoint server) {
  const auto answer = co_await async::with_deadline<Done>(services.clock,
                                                          services.clock.now() + servers::kPatience,
                                                          services.bao.serves(std::move(server)));
  co_return answer.is(ErrorKind::NoLeader);
}

}  // namespace

async::Task<void> note_rollback(const Services& services,
                                std::map<std::string, bao::Endpoint> places,
                                Suspicion& suspicion,
                                Observation& seen) {
  if (suspicion.leader != seen.peer_leader) {
    suspicion = {seen.peer_leader};
  }
  if (seen.peer_leader.empty()) {
    co_return;
  }
  const bool is_caught_up = seen.lag <= kLagOfCaughtUp;
  std::uint64_t highest_index = 0;
  bool was_ahead = false;
  std::string unheard;
  for (const auto& [ordinal, server] : seen.ours.servers) {
    if (!server.answered || server.sealed) {
      continue;
    }
    highest_index = std::max(highest_index, server.applied_index);
    // A leader's first entries say that it leads, and how to forward to it. Those were skipped.
    was_ahead = was_ahead || (is_caught_up && !server.leader_host.empty() &&
                              !server.leader_host.starts_with(seen.peer_leader + "."));
    const auto* member = servers::find_peer(seen.raft, seen.ours.pod_name(ordinal));
    if (is_caught_up && member != nullptr && member->healthy == false) {
      unheard = member->name;
    }
  }
  if (!was_ahead && highest_index > seen.theirs.at(seen.peer_leader).applied_index) {
    was_ahead = co_await lacks_index(services, places.at(seen.peer_leader), highest_index);
  }
  bool cannot_forward = false;
  if (!unheard.empty()) {
    cannot_forward = co_await finds_no_leader(services, places.at(unheard));
  }
  const async::TimePoint now = services.clock.now();
  seen.was_ahead = has_lasted(suspicion.was_ahead_since, was_ahead, now, kTimeToLearnOfElection);
  seen.cannot_forward =
      has_lasted(suspicion.cannot_forward_since, cannot_forward, now, kTimeToReconnect);
}

}  // namespace baokeeper::operations::standby
