#include "baokeeper/api/raft/standby.hpp"

#include "../validation/field_rules.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/api/seal.hpp"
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

std::optional<StandbySpec> standby_spec(const Cluster& cluster) {
  const Object& wanted = object_at(cluster.spec, schema::kSpec.standby);
  if (wanted.empty()) {
    return std::nullopt;
  }
  StandbySpec spec;
  spec.peer.name = text_at(wanted, schema::kStandby.peer.name);
  const auto other = text_at(wanted, schema::kStandby.peer.namespace_);
  spec.peer.namespace_ = other.empty() ? std::string_view(cluster.key.namespace_) : other;
  for (const auto& range : array_at(wanted, schema::kStandby.peer.cidrs)) {
    if (range.is_string()) {
      spec.peer.cidrs.emplace_back(range.get_string());
    }
  }
  spec.peer.ca_secret = text_at(wanted, schema::kStandby.peer.caSecretRef.name);
  spec.starts_as_primary = text_at(wanted, schema::kStandby.startAs) == "Primary";
  spec.token_secret = text_at(wanted, schema::kStandby.tokenSecretRef.name);
  spec.max_lag =
      std::chrono::seconds{number_at(wanted, schema::kStandby.maxLagSeconds, spec.max_lag.count())};
  return spec;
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

void check_standby(const Cluster& cluster, Problems& problems) {
  const auto spec = standby_spec(cluster);
  if (!spec) {
    return;
  }
  if (spec->peer.name == cluster.key.name) {
    invalid(problems,
            "spec.standby.peer.name",
            "must differ from this cluster's name, because Raft knows each server by the name of "
            "its pod");
  }
  if (cluster.tls_enabled() && spec->peer.ca_secret.empty()) {
    invalid(problems,
            "spec.standby.peer.caSecretRef",
            "must name a Secret whose key ca.crt holds the CA of the peer's servers");
  }
  if (!awaits_peer(cluster)) {
    return;
  }
  if (!object_at(cluster.spec, schema::kSpec.moveFrom).empty() ||
      !object_at(cluster.spec, schema::kSpec.restoreFrom).empty()) {
    invalid(problems,
            "spec.standby.startAs",
            "must be Primary with spec.moveFrom or spec.restoreFrom, because the data can come "
            "from one place only");
  }
  if (spec->token_secret.empty()) {
    invalid(problems,
            "spec.standby.tokenSecretRef",
            "must name a Secret whose key token holds an administrator's token of the primary. If "
            "this cluster is to be the primary, set spec.standby.startAs to Primary");
  }
  if (has_static_seal(cluster) && !brings_seal_key(cluster)) {
    invalid(problems,
            "spec.unseal.credentialsSecretRef",
            "must name a Secret with the primary's static key, and spec.unseal.static.currentKeyID "
            "its name: a standby unseals as its primary does");
  }
}

}  // namespace baokeeper::api
