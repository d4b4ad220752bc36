#include "ask_rollback.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/servers/judge.hpp"

#include <algorithm>

namespace baokeeper::operations::standby {
namespace {

/// A leader may not know for so long that it has a successor.
constexpr std::chrono::seconds kTimeToLearnOfElection{5};
constexpr std::chrono::seconds kTimeToReconnect{20};
constexpr std::chrono::seconds kLagOfCaughtUp{2};

bool has_lasted(std::optional<async::TimePoint>& since,
                bool holds,
                async::TimePoint now,
                async::Duration least) {
  since = holds ? std::optional(since.value_or(now)) : std::nullopt;
  return since && now - *since >= least;
}

/// Nothing if it does not answer, or no longer leads.
async::Task<std::optional<bao::LeaderStatus>> ask_peer_leader(const Services& services,
                                                              bao::Endpoint leader) {
  const auto front =
      co_await async::with_deadline<bao::LeaderStatus>(services.clock,
                                                       services.clock.now() + servers::kPatience,
                                                       services.bao.leader(std::move(leader)));
  const bool leads = front && front->is_self;
  co_return leads ? std::optional(*front) : std::nullopt;
}

/// True if one of them finds no leader to forward to. Sets `seen.all_forward`.
async::Task<bool> fails_to_forward(const Services& services,
                                   std::vector<bao::Endpoint> ours,
                                   Observation& seen) {
  int served = 0;
  for (bao::Endpoint& server : ours) {
    const auto answer =
        co_await async::with_deadline<Done>(services.clock,
                                            services.clock.now() + servers::kPatience,
                                            services.bao.serves(std::move(server)));
    if (answer.is(ErrorKind::NoLeader)) {
      co_return true;
    }
    served += answer.ok() ? 1 : 0;
  }
  seen.all_forward = served >= seen.replicas;
  co_return false;
}

}  // namespace

async::Task<void> note_rollback(const Services& services,
                                std::map<std::string, bao::Endpoint> places,
                                bool is_in_doubt,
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
  bool is_unheard = false;
  std::vector<bao::Endpoint> ours;
  for (const auto& [ordinal, server] : seen.ours.servers) {
    if (!server.answered || server.sealed) {
      continue;
    }
    highest_index = std::max(highest_index, server.applied_index);
    // A leader's first entries say that it leads, and how to forward to it. Those were skipped.
    was_ahead = was_ahead || (is_caught_up && !server.leader_host.empty() &&
                              !server.leader_host.starts_with(seen.peer_leader + "."));
    const auto* member = servers::find_peer(seen.raft, seen.ours.pod_name(ordinal));
    is_unheard = is_unheard || (is_caught_up && member != nullptr && member->healthy == false);
    ours.push_back(places.at(seen.ours.pod_name(ordinal)));
  }
  bool cannot_forward = false;
  if (is_unheard || is_in_doubt) {
    cannot_forward = co_await fails_to_forward(services, std::move(ours), seen);
  }
  // A leader has every entry that any server has applied. It is asked last, so neither writes nor
  // an election in between can mislead.
  if (cannot_forward || is_in_doubt ||
      highest_index > seen.theirs.at(seen.peer_leader).applied_index) {
    const auto front = co_await ask_peer_leader(services, places.at(seen.peer_leader));
    was_ahead = was_ahead || (front && highest_index > front->committed_index);
    if (front && front->active_since) {
      seen.leadership = seen.peer_leader + " since " + format_rfc3339(*front->active_since);
    }
  }
  const async::TimePoint now = services.clock.now();
  seen.was_ahead = has_lasted(suspicion.was_ahead_since, was_ahead, now, kTimeToLearnOfElection);
  seen.cannot_forward =
      has_lasted(suspicion.cannot_forward_since, cannot_forward, now, kTimeToReconnect);
}

}  // namespace baokeeper::operations::standby
