#include "remove_peer.hpp"

#include "../health/active_server.hpp"
#include "read_peers.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <algorithm>

namespace baokeeper::workload {

async::Task<PeerRemoval> remove_peer(Pass& pass, std::string id, Reason reason) {
  const auto leader = active_pod(pass.observe());
  if (!leader) {
    co_return PeerRemoval{false, false, "nobody leads"};
  }
  auto token = co_await operator_token(pass, pass.endpoint(*leader));
  if (!token) {
    co_return PeerRemoval{false, false, "the operator cannot log in: " + token.error().message};
  }
  const auto removed =
      co_await pass.services.bao.remove_peer(pass.endpoint(*leader), std::move(token).value(), id);
  const std::string unknown = co_await read_peers(pass);
  const Observation& now = pass.observe();
  PeerRemoval result;
  result.gone = unknown.empty() &&
                std::none_of(now.peers.begin(), now.peers.end(), [&](const servers::Peer& peer) {
                  return peer.name == id;
                });
  result.refused = !removed && !is_transient(removed.error().kind);
  result.why = !removed ? removed.error().message : unknown;
  if (result.gone) {
    telemetry::audit("PeerRemoved",
                     pass.cluster.key.namespace_,
                     pass.cluster.key.name,
                     {{"peer", id}, {"reason", reason}});
  }
  co_return result;
}

}  // namespace baokeeper::workload
