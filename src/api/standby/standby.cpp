#include "baokeeper/api/raft/standby.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/api/status_tables.hpp"

#include <array>
#include <utility>

namespace baokeeper::api {
namespace {

constexpr auto kStandbyPhases = std::to_array<std::pair<std::string_view, StandbyPhase>>({
    {"Joining", StandbyPhase::Joining},
    {"Following", StandbyPhase::Following},
    {"TakingOver", StandbyPhase::TakingOver},
    {"Leading", StandbyPhase::Leading},
    {"HandingOver", StandbyPhase::HandingOver},
});

std::optional<StandbyPhase> standby_phase(const Cluster& cluster) {
  const auto name = text_at(cluster.status, schema::kStatus.standby.phase);
  for (const auto& [known, phase] : kStandbyPhases) {
    if (known == name) {
      return phase;
    }
  }
  return std::nullopt;
}

}  // namespace

std::string_view to_string(StandbyPhase phase) {
  return kStandbyPhases.at(static_cast<std::size_t>(phase)).first;
}

std::string PeerSite::server_name() const {
  Cluster peer;
  peer.key.name = name;
  return tls_server_name(peer);
}

void describe(MemberTable& table, PeerSite& peer) {
  const auto& key = schema::kStandbyStatus.peer;
  table.add(key.name, peer.name);
  table.add(key.namespace_, peer.namespace_);
  table.add(key.cidrs, peer.cidrs);
  table.add(key.caSecret, peer.ca_secret);
  table.require(!peer.name.empty());
}

void describe(MemberTable& table, PeerServer& server) {
  const auto& key = schema::kStandbyStatusPeerServersItem;
  table.add(key.name, server.name, Write::Always);
  table.add(key.version, server.version);
  table.require(!server.name.empty());
}

void describe(MemberTable& table, StandbyStatus& status) {
  const auto& key = schema::kStandbyStatus;
  table.require(table.add_named(key.phase, status.phase, kStandbyPhases));
  table.add(key.startTime, status.phase_started_at);
  table.add(key.nonce, status.nonce);
  table.add(key.peer, status.peer);
  table.add(key.peerLeader, status.peer_leader);
  table.add(key.peerServers, status.peer_servers);
  table.add(key.lagMilliseconds,
            status.lag_milliseconds,
            only_if(status.measured_at.has_value(), Write::Always));
  table.add(key.measuredAt, status.measured_at);
  table.add(key.behindSince, status.behind_since);
  table.add(key.wasAhead, status.was_ahead);
  table.add(key.cannotForwardTo, status.cannot_forward_to);
  table.add(key.switchRequestedAt, status.switch_requested_at);
  table.add(key.waitingFor, status.waiting_for);
  table.add(key.waitingReason, status.waiting_reason);
  table.add(key.message, status.message);
}

std::optional<StandbyStatus> standby_status(const Cluster& cluster) {
  return MemberTable::read_optional<StandbyStatus>(at(cluster.status, schema::kStatus.standby));
}

Object to_json(const StandbyStatus& status) { return MemberTable::write(status); }

std::optional<PeerSite> peer_site(const Cluster& cluster) {
  const auto status = standby_status(cluster);
  // While votes move, an edit must not change whom the servers can reach.
  const bool votes_move = status && (status->phase == StandbyPhase::TakingOver ||
                                     status->phase == StandbyPhase::HandingOver);
  if (auto spec = standby_spec(cluster); spec && !(votes_move && status->peer)) {
    return std::move(spec->peer);
  }
  return status && status->phase != StandbyPhase::Leading ? status->peer : std::nullopt;
}

bool follows_peer(const Cluster& cluster) {
  const auto phase = standby_phase(cluster);
  return phase ? phase != StandbyPhase::Leading : awaits_peer(cluster);
}

bool has_no_votes(const Cluster& cluster) {
  const auto phase = standby_phase(cluster);
  return phase ? phase == StandbyPhase::Joining || phase == StandbyPhase::Following
               : awaits_peer(cluster);
}

bool awaits_peer(const Cluster& cluster) {
  if (cluster.initialized() || is_returning(cluster)) {
    return false;
  }
  if (const auto phase = standby_phase(cluster)) {
    return phase != StandbyPhase::Leading;
  }
  const auto spec = standby_spec(cluster);
  return spec && !spec->starts_as_primary &&
         text_at(cluster.status, schema::kStatus.workload.initialization.startedAt).empty();
}

std::string login_mount(const Cluster& cluster) {
  const auto own = text_at(cluster.status, schema::kStatus.workload.loginMount);
  return std::string(own.empty() ? kLoginMount : own);
}

std::string site_login_mount(const Cluster& cluster) {
  return std::string(kSiteMountPrefix) + cluster.key.name;
}

}  // namespace baokeeper::api
