#include "read_votes.hpp"

#include "decide_quorum.hpp"
#include "decide_shrink.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/read.hpp"

#include <algorithm>

namespace baokeeper::workload {
namespace {

Vote::Role role_of(const Observation& seen, const std::string& name) {
  if (const auto ordinal = servers::ordinal_of(name, seen.name)) {
    if (*ordinal < wanted_voters(seen)) {
      return Vote::Role::Voter;
    }
    const bool undecided = shrink_pending(seen) || seen.pods.contains(*ordinal) ||
                           *ordinal < api::serving_colour(seen.cluster).replicas;
    return undecided ? Vote::Role::Either : Vote::Role::NonVoter;
  }
  // An upgrade that waits for a person holds no lock, and a restore may run meanwhile.
  const bool upgrades = api::is_in(api::State::BlueGreen, seen.cluster) ||
                        api::is_in(api::State::Reserved, seen.cluster);
  return upgrades && !seen.green.name.empty() && servers::ordinal_of(name, seen.green.name)
             ? Vote::Role::Either
             : Vote::Role::NonVoter;
}

}  // namespace

int wanted_voters(const Observation& seen) {
  const int replicas = api::serving_colour(seen.cluster).replicas;
  return seen.stateful_set ? std::min(replicas, seen.stateful_set->replicas) : replicas;
}

bool runs_server(const Observation& seen, int ordinal) {
  const auto pod = seen.pods.find(ordinal);
  return pod != seen.pods.end() && !pod->second.deleting && !pod->second.labelled_leaving &&
         (pod->second.ready || pod->second.stale_cache);
}

/// Its server is unsealed, and its pod has taken it out of the Services. That happens to one that
/// was removed from Raft, because it gets no writes.
static bool has_left_services(const Observation& seen, int ordinal) {
  const auto pod = seen.pods.find(ordinal);
  const auto server = seen.servers.find(ordinal);
  return pod != seen.pods.end() && !pod->second.deleting && !pod->second.labelled_leaving &&
         !pod->second.not_serving.empty() && server != seen.servers.end() &&
         server->second.answered && !server->second.sealed;
}

bool is_lasting(const Error& error) {
  return error.kind == ErrorKind::NotFound || error.kind == ErrorKind::Forbidden ||
         error.kind == ErrorKind::Invalid;
}

std::vector<Vote> votes_in(const Observation& seen, bool measured) {
  using servers::Known;
  const auto site = api::peer_site(seen.cluster);
  std::vector<Vote> votes;
  for (const servers::RaftMember& member : quorum_in(seen).members) {
    const servers::Peer* peer = servers::find_peer(seen.peers, member.name);
    Vote vote{.name = member.name, .role = role_of(seen, member.name), .in_raft = peer != nullptr};
    const bool should_vote = vote.role == Vote::Role::Voter;
    if (should_vote) {
      const int ordinal = *servers::ordinal_of(vote.name, seen.name);
      vote.running =
          runs_server(seen, ordinal) || (peer == nullptr && has_left_services(seen, ordinal));
    }
    if (peer != nullptr) {
      vote.votes = peer->voter;
      vote.leads = peer->leader;
      // Autopilot shows a server only a moment after it has joined.
      vote.barred = !peer->wished.value_or(peer->voter || (should_vote && !peer->wish_withheld));
      vote.caught_up = member.runs == Known::Yes && (!measured || member.caught_up == Known::Yes);
      vote.of_peer = site && servers::host_in_raft(peer->address).ends_with("." + site->domain());
    }
    if (peer != nullptr || should_vote) {
      votes.push_back(std::move(vote));
    }
  }
  std::ranges::sort(votes, {}, &Vote::name);
  return votes;
}

}  // namespace baokeeper::workload
