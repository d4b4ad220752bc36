#include "read_peers.hpp"

#include "../health/active_server.hpp"

#include "baokeeper/api/move_in.hpp"

namespace baokeeper::workload {

async::Task<std::string> read_peers(Pass& pass) {
  pass.memory.raft.peers.clear();
  const Observation& seen = pass.observe();
  const auto active = active_pod(seen);
  if (!active) {
    co_return "no server says that it is active";
  }
  auto token = co_await operator_token(pass, pass.endpoint(*active));
  if (!token) {
    co_return "the operator cannot log in: " + token.error().message;
  }
  bao::Endpoint at = pass.endpoint(*active);
  const auto configuration =
      co_await pass.services.bao.raft_configuration(std::move(at), std::move(token).value());
  if (!configuration) {
    co_return "the Raft configuration cannot be read: " + configuration.error().message;
  }
  if (configuration->leader() == nullptr) {
    co_return "the Raft configuration names no leader";
  }
  for (const auto& server : configuration->servers) {
    pass.memory.raft.peers.push_back({server.node_id, server.voter, server.leader});
  }
  co_return std::string();
}

bool votes_as_ever(const api::Cluster& cluster) {
  const auto status = api::blue_green_colours(cluster);
  return !api::are_votes_moving(cluster) &&
         (!status || (status->phase && *status->phase < api::BlueGreenPhase::Promoting));
}

}  // namespace baokeeper::workload
