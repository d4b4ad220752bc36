#include "await_votes.hpp"

#include "../health/active_server.hpp"
#include "../raft/read_votes.hpp"

#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace baokeeper::workload {
namespace {

constexpr std::chrono::minutes kWaitForVote{2};
constexpr std::chrono::seconds kWaitForAnswer{30};

/// Whether the quorum may depend on this pod's server. It need not be Ready for that, and one
/// question without an answer does not show that it is down.
bool may_vote(const Observation& seen, const PodView& pod) {
  const auto server = seen.servers.find(pod.ordinal);
  const bool is_out = server != seen.servers.end() && server->second.answered &&
                      (server->second.sealed || !server->second.initialized);
  return pod.ready || (pod.running && !is_out);
}

/// A pod that is Ready and labelled as the leader has not answered in this pass.
bool is_leader_silent(const Observation& seen) {
  return std::ranges::any_of(seen.pods, [&seen](const auto& entry) {
    const auto server = seen.servers.find(entry.first);
    return entry.second.ready && entry.second.labelled_active &&
           (server == seen.servers.end() || !server->second.answered);
  });
}

/// A server of the StatefulSet that has no vote or is about to lose it; "" for none.
std::string vote_to_wait_for(const Observation& seen,
                             const std::vector<Vote>& votes,
                             const PodView& next) {
  const auto own = std::ranges::find(votes, next.name, &Vote::name);
  if (!next.ready && (own == votes.end() || !own->votes)) {
    return {};  // its restart costs nothing, and may be what it needs to get its vote
  }
  const auto found = std::ranges::find_if(votes, [&](const Vote& vote) {
    const auto ordinal = servers::ordinal_of(vote.name, seen.name);
    // Autopilot does not promote a server of the list, so the quorum does not come to need it.
    const bool stays_out = vote.name == next.name && vote.barred && !vote.votes;
    return vote.in_raft && (!vote.votes || vote.barred) && !stays_out && ordinal &&
           *ordinal < seen.stateful_set->replicas;
  });
  return found == votes.end() ? std::string() : found->name;
}

std::string waits_for(const std::string& name) {
  return fmt::format("The next one waits until {} votes.", name);
}

async::Task<Result<std::vector<Vote>>> ask_for_votes(Pass& pass, PodView leader) {
  auto token = co_await operator_token(pass, pass.endpoint(leader));
  CO_RETURN_IF_ERROR(token);
  co_return co_await read_votes(pass, std::move(leader), std::move(token).value());
}

}  // namespace

async::Task<std::string> await_votes(Pass& pass, std::optional<PodView> next) {
  auto leader = active_pod(pass.observe());
  const bool counts = next && may_vote(pass.observe(), *next);
  const VoteMemory& known = pass.memory.raft.votes;
  std::string& awaited = pass.memory.rollout.awaited_voter;
  // This may last for days. step_votes keeps reading the votes, and needs no new login for it.
  if (counts && known.problem.needs_person && known.wrong.contains(awaited)) {
    pass.memory.timers.reset("VotesFirst");  // the vote needs its time once it is allowed
    co_return waits_for(awaited);
  }
  std::string missing;
  std::string unread;
  // A leader that does not serve would only let the question time out.
  if (counts && leader && (leader->ready || leader->not_serving.empty())) {
    const auto votes = co_await ask_for_votes(pass, std::move(*leader));
    if (votes) {
      missing = vote_to_wait_for(pass.observe(), *votes, *next);
    } else if (!is_lasting(votes.error())) {
      unread = next->uid;
    }
  } else if (counts && !leader && is_leader_silent(pass.observe())) {
    unread = next->uid;
  }
  const bool vote_is_late = pass.timed_out("VotesFirst", missing, kWaitForVote);
  const bool answer_is_late = pass.timed_out("VotesAsked", unread, kWaitForAnswer);
  awaited = missing;
  if (!missing.empty() && !vote_is_late) {
    pass.rollout.waits_for_vote = true;
    co_return waits_for(missing);
  }
  co_return unread.empty() || answer_is_late
      ? ""
      : "The next one waits until the leader says who votes.";
}

}  // namespace baokeeper::workload
