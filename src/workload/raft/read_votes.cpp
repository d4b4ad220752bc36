#include "read_votes.hpp"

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

/// A server that takes longer to apply a commit would slow every write down.
constexpr std::chrono::seconds kTimeToCatchUp{3};
constexpr std::chrono::milliseconds kBetweenCatchUpReads{100};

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

const bao::AutopilotServer* autopilot_entry(const bao::AutopilotState& state,
                                            const std::string& name) {
  const auto found = std::ranges::find(state.servers, name, &bao::AutopilotServer::id);
  return found == state.servers.end() ? nullptr : &*found;
}

Vote vote_of(const Observation& seen,
             const bao::RaftServer& server,
             const bao::AutopilotState& autopilot) {
  Vote vote;
  vote.name = server.node_id;
  vote.role = role_of(seen, vote.name);
  vote.votes = server.voter;
  vote.leads = server.leader;
  const auto* entry = autopilot_entry(autopilot, vote.name);
  // Autopilot shows a server only a moment after it has joined.
  const bool joins = vote.role == Vote::Role::Voter && !autopilot.servers.empty();
  vote.barred = entry != nullptr && !entry->wanted.empty() ? entry->wanted != "voter"
                                                           : !server.voter && !joins;
  if (const auto ordinal = servers::ordinal_of(vote.name, seen.name)) {
    const auto answer = seen.servers.find(*ordinal);
    vote.running = vote.role == Vote::Role::Voter && runs_server(seen, *ordinal);
    vote.caught_up = answer != seen.servers.end() && answer->second.answered &&
                     !answer->second.sealed && servers::may_answer(seen.pods.at(*ordinal));
    return vote;
  }
  // The operator may have no way to ask the others, so the leader's word has to do.
  const auto* leader = autopilot_entry(autopilot, autopilot.leader);
  vote.caught_up = entry != nullptr && leader != nullptr && entry->healthy &&
                   entry->last_index + servers::kMaxLag >= leader->last_index;
  const auto peer = api::peer_site(seen.cluster);
  vote.of_peer = peer && servers::host_in_raft(server.address).ends_with("." + peer->domain());
  return vote;
}

async::Task<bool> reaches_index(Pass& pass,
                                PodView pod,
                                std::uint64_t index,
                                async::TimePoint deadline) {
  async::Clock& clock = pass.services.clock;
  while (true) {
    const auto answer = co_await servers::ask_server(clock, pass.services.bao, pass.endpoint(pod));
    if (!answer.answered || answer.sealed) {
      co_return false;
    }
    if (answer.applied_index >= index || clock.now() >= deadline) {
      co_return answer.applied_index >= index;
    }
    co_await clock.sleep_for(kBetweenCatchUpReads);
  }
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

bool is_lasting(const Error& error) {
  return error.kind == ErrorKind::NotFound || error.kind == ErrorKind::Forbidden ||
         error.kind == ErrorKind::Invalid;
}

async::Task<Result<std::vector<Vote>>> read_votes(Pass& pass, PodView leader, bao::Token token) {
  const bao::Endpoint at = pass.endpoint(leader);
  const auto configuration = co_await pass.services.bao.raft_configuration(at, token);
  CO_RETURN_IF_ERROR(configuration);
  if (configuration->leader() == nullptr || configuration->leader()->node_id != leader.name) {
    co_return make_error(ErrorKind::NoLeader, leader.name + " does not lead any more");
  }
  // Without autopilot, or the right to read its state, the configuration alone tells.
  const auto state = co_await pass.services.bao.autopilot_state(at, std::move(token));
  if (!state && !state.is(ErrorKind::NotFound) && !state.is(ErrorKind::Forbidden)) {
    co_return state.error();
  }
  const bao::AutopilotState autopilot = state ? *state : bao::AutopilotState();
  const Observation& seen = pass.observe();
  std::vector<Vote> votes;
  for (const bao::RaftServer& server : configuration->servers) {
    votes.push_back(vote_of(seen, server, autopilot));
  }
  for (int ordinal = 0; ordinal < wanted_voters(seen); ++ordinal) {
    if (configuration->find(seen.pod_name(ordinal)) == nullptr) {
      votes.push_back({.name = seen.pod_name(ordinal),
                       .role = Vote::Role::Voter,
                       .in_raft = false,
                       .running = runs_server(seen, ordinal)});
    }
  }
  std::ranges::sort(votes, {}, &Vote::name);
  co_return votes;
}

async::Task<Result<std::vector<Vote>>> confirm_caught_up(Pass& pass,
                                                         PodView leader,
                                                         bao::Token token,
                                                         std::vector<Vote> votes) {
  auto cluster = std::make_shared<const api::Cluster>(pass.cluster);
  const auto commit = co_await servers::make_commit(
      pass.services.bao, std::move(cluster), pass.endpoint(leader), std::move(token));
  CO_RETURN_IF_ERROR(commit);
  const async::TimePoint deadline = pass.services.clock.now() + kTimeToCatchUp;
  const Observation& seen = pass.observe();
  for (Vote& vote : votes) {
    const auto ordinal = servers::ordinal_of(vote.name, seen.name);
    const auto pod = ordinal ? seen.pods.find(*ordinal) : seen.pods.end();
    if (pod != seen.pods.end() && vote.caught_up && !vote.leads) {
      vote.caught_up = co_await reaches_index(pass, pod->second, *commit, deadline);
    }
  }
  co_return votes;
}

}  // namespace baokeeper::workload
