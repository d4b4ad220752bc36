#include "baokeeper/servers/raft.hpp"

#include "baokeeper/async/deadline.hpp"

#include <algorithm>

namespace baokeeper::servers {
namespace {

void add_autopilot(RaftView& raft, const bao::AutopilotState& state) {
  const auto front = std::ranges::find(state.servers, state.leader, &bao::AutopilotServer::id);
  bool voters_well = true;
  for (const bao::AutopilotServer& server : state.servers) {
    voters_well = voters_well && (server.healthy || server.wanted == "non-voter");
    const auto peer = std::ranges::find(raft.peers, server.id, &Peer::name);
    if (peer == raft.peers.end()) {
      continue;
    }
    if (server.wanted == "voter" || server.wanted == "non-voter") {
      peer->wished = server.wanted == "voter";
    }
    peer->healthy = server.healthy;
    peer->keeps_up = server.healthy && front != state.servers.end() &&
                     server.last_index + kMaxLag >= front->last_index;
  }
  // Autopilot calls a cluster unhealthy for a server without a vote, too.
  const bool one_is_sick = !std::ranges::all_of(state.servers, &bao::AutopilotServer::healthy);
  raft.autopilot = {state.healthy || (one_is_sick && voters_well), state.failure_tolerance};
}

}  // namespace

std::optional<RaftView> raft_view(const std::string& pod,
                                  const bao::RaftConfiguration& configuration,
                                  const Result<bao::AutopilotState>& autopilot) {
  const bao::RaftServer* leader = configuration.leader();
  if (leader == nullptr || (!pod.empty() && leader->node_id != pod) ||
      std::ranges::count(configuration.servers, true, &bao::RaftServer::leader) != 1) {
    return std::nullopt;
  }
  RaftView raft{leader->node_id, {}};
  for (const bao::RaftServer& server : configuration.servers) {
    raft.peers.push_back(
        {.name = server.node_id,
         .voter = server.voter,
         .leader = server.leader,
         .wished = autopilot.is(ErrorKind::NotFound) ? std::optional(server.voter) : std::nullopt,
         .address = server.address,
         .wish_withheld = autopilot.is(ErrorKind::Forbidden)});
  }
  if (autopilot) {
    add_autopilot(raft, *autopilot);
  }
  return raft;
}

async::Task<Result<RaftView>> read_raft(async::Clock& clock,
                                        bao::Client& bao,
                                        Leader leader,
                                        async::Duration patience) {
  const auto configuration = co_await async::with_deadline<bao::RaftConfiguration>(
      clock, clock.now() + patience, bao.raft_configuration(leader.at, leader.token));
  CO_RETURN_IF_ERROR(configuration);
  const auto autopilot = co_await async::with_deadline<bao::AutopilotState>(
      clock, clock.now() + patience, bao.autopilot_state(leader.at, leader.token));
  if (auto raft = raft_view(leader.name, *configuration, autopilot)) {
    co_return std::move(*raft);
  }
  co_return make_error(ErrorKind::NoLeader, "the server does not lead in its own configuration");
}

async::Task<Result<Done>> send_change(bao::Client& bao, Leader leader, Permit permit) {
  switch (permit.change()) {
    case Change::StepDown:
      co_return co_await bao.step_down(leader.at, leader.token);
    case Change::Demote:
      co_return co_await bao.demote(leader.at, leader.token, permit.server());
    case Change::RemovePeer:
      co_return co_await bao.remove_peer(leader.at, leader.token, permit.server());
    default:
      co_return make_error(ErrorKind::Invalid, "the permit is for no change in Raft");
  }
}

}  // namespace baokeeper::servers
