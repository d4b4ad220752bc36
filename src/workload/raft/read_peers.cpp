#include "read_peers.hpp"

#include "../bootstrap/old_servers.hpp"
#include "../health/active_server.hpp"
#include "../login/shared_login.hpp"
#include "../standby/peer_site.hpp"
#include "../ways.hpp"

#include "baokeeper/api/move_in.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {

async::Task<Result<servers::Leader>> reach_leader(Pass& pass) {
  if (api::awaits_move(pass.cluster)) {
    co_return co_await leader_of_move(pass);
  }
  const auto at = leader_endpoint(pass);
  if (!at) {
    co_return make_error(ErrorKind::NoLeader, "no server says that it is active");
  }
  const auto active = active_pod(pass.observe());
  servers::Leader leader{
      active ? active->name : api::standby_status(pass.cluster).value().peer_leader, *at, {}};
  // Wrong votes may last for days, and step_votes keeps a login for so long.
  if (active && pass.memory.login.shared && !pass.memory.raft.votes.problem.reason.empty()) {
    if (const auto kept = co_await shared_login(pass, *at, 0)) {
      leader.token = kept->token;
      co_return leader;
    }
  }
  const auto token = co_await operator_token(pass, *at);
  if (token.is(ErrorKind::NotFound)) {
    co_return make_error(ErrorKind::NotFound, "the operator has no login to OpenBao");
  }
  if (!token) {
    co_return make_error(token.error().kind,
                         "the operator cannot log in: " + token.error().message);
  }
  leader.token = *token;
  co_return leader;
}

async::Task<Result<Done>> read_peers(Pass& pass, Result<servers::Leader> leader) {
  pass.memory.raft.peers.clear();
  CO_RETURN_IF_ERROR(leader);
  auto raft = co_await read_raft(
      pass.services.clock, pass.services.bao, std::move(leader).value(), servers::kRaftPatience);
  CO_RETURN_IF_ERROR(raft);
  pass.memory.raft.peers = std::move(raft->peers);
  co_return Done{};
}

async::Task<Result<Done>> read_peers(Pass& pass) {
  auto leader = co_await reach_leader(pass);
  co_return co_await read_peers(pass, std::move(leader));
}

Ways ways_to_read_peers(const Error& error) {
  return {is_transient(error.kind) || error.kind == ErrorKind::NoLeader ? way::bring_back()
                                                                        : way::create_login()};
}

}  // namespace baokeeper::workload
