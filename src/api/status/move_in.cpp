#include "baokeeper/api/move_in.hpp"

#include "phase_members.hpp"

#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/api/status_tables.hpp"
#include "baokeeper/base/digits.hpp"

#include <charconv>

namespace baokeeper::api {
namespace {

/// One that is not known begins again with the checks, which change nothing.
BlueGreenPhase phase_of(std::string_view text) {
  return text.empty() ? BlueGreenPhase::Idle : find_phase(text).value_or(BlueGreenPhase::Preflight);
}

BlueGreenPhase phase_in(const Cluster& cluster) {
  return phase_of(text_at(cluster.status, schema::kStatus.moveIn.phase));
}

}  // namespace

std::optional<MoveFrom> move_from(const Cluster& cluster) {
  const Object& from = object_at(cluster.spec, schema::kSpec.moveFrom);
  if (from.empty()) {
    return std::nullopt;
  }
  MoveFrom wish;
  for (const auto& address : array_at(from, schema::kMoveFrom.addresses)) {
    if (const auto* written = address.if_string()) {
      wish.addresses.push_back(trimmed(*written));
    }
  }
  wish.ca_secret = text_at(from, schema::kMoveFrom.caSecretRef.name);
  wish.token_secret = text_at(from, schema::kMoveFrom.tokenSecretRef.name);
  wish.keys_secret = text_at(from, schema::kMoveFrom.unsealKeysSecretRef.name);
  return wish;
}

std::optional<ServerAddress> parse_server_address(std::string_view text) {
  ServerAddress found;
  constexpr std::string_view kSecure = "https://", kPlain = "http://";
  found.tls = text.starts_with(kSecure);
  if (!found.tls && !text.starts_with(kPlain)) {
    return std::nullopt;
  }
  text.remove_prefix(found.tls ? kSecure.size() : kPlain.size());
  if (text.ends_with('/')) {
    text.remove_suffix(1);
  }
  const bool is_v6 = text.starts_with('[');
  const auto end = is_v6 ? text.find(']') : text.find(':');
  if (is_v6 && end == std::string_view::npos) {
    return std::nullopt;
  }
  found.host = is_v6 ? text.substr(1, end - 1) : text.substr(0, end);
  const auto rest =
      end == std::string_view::npos ? std::string_view{} : text.substr(is_v6 ? end + 1 : end);
  if (!rest.empty()) {
    const auto port = rest.substr(1);
    const auto* last = port.data() + port.size();
    const auto read = std::from_chars(port.data(), last, found.port);
    if (rest.front() != ':' || !is_digits(port) || read.ec != std::errc{} || found.port == 0) {
      return std::nullopt;
    }
  }
  constexpr std::string_view kNotOfHosts = "/?#@\\ \t\r\n\"'";
  const bool sound =
      !found.host.empty() && found.host.find_first_of(kNotOfHosts) == std::string::npos;
  return sound ? std::optional(std::move(found)) : std::nullopt;
}

void describe(MemberTable& table, OldServer& server) {
  const auto& key = schema::kMoveInStatusOldServersItem;
  table.add(key.id, server.id, Write::Always);
  table.add(key.address, server.address, Write::Always);
  table.add(key.clusterAddress, server.cluster_address);
  table.require(!server.id.empty());
}

void describe(MemberTable& table, MoveInStatus& status) {
  const auto& key = schema::kMoveInStatus;
  std::string phase(to_string(status.phase));
  table.add(key.phase, phase);
  if (table.is_reading()) {
    status.phase = phase_of(phase);
  }
  describe_phase_members(table, key, status);
  table.add(key.version, status.version);
  table.add(key.seal, status.seal);
  table.add(key.oldServers, status.old_servers);
  table.add(key.leadingSince, status.leading_since);
  table.add(key.releaseApprovedAt, status.release_approved_at);
  table.add(key.removing, status.removing);
  table.add(key.completedAt, status.completed_at);
  table.add(key.ownSealSince, status.own_seal_since);
  table.require_any_member();
}

std::optional<MoveInStatus> move_in_status(const Cluster& cluster) {
  return MemberTable::read_optional<MoveInStatus>(at(cluster.status, schema::kStatus.moveIn));
}

Object to_json(const MoveInStatus& status) { return MemberTable::write(status); }

bool is_active(const MoveInStatus& status) { return status.phase != BlueGreenPhase::Idle; }

bool is_moving_in(const Cluster& cluster) { return phase_in(cluster) != BlueGreenPhase::Idle; }

bool awaits_data(const Cluster& cluster) { return awaits_move(cluster) || awaits_peer(cluster); }

bool awaits_move(const Cluster& cluster) {
  return !cluster.initialized() && !is_returning(cluster) &&
         (is_moving_in(cluster) || move_from(cluster));
}

bool may_have_servers(const Cluster& cluster) {
  return !are_servers_removed(cluster) &&
         (!awaits_move(cluster) || phase_in(cluster) >= BlueGreenPhase::DeployingGreen);
}

bool joins_without_seal(const Cluster& cluster) {
  const Object& move = object_at(cluster.status, schema::kStatus.moveIn);
  return is_moving_in(cluster) && text_at(move, schema::kMoveInStatus.seal) == kShamir &&
         text_at(move, schema::kMoveInStatus.ownSealSince).empty();
}

bool are_servers_removed(const Cluster& cluster) {
  return is_moving_in(cluster) && flag_at(cluster.status, schema::kStatus.moveIn.removing);
}

bool are_votes_moving(const Cluster& cluster) {
  const auto phase = phase_in(cluster);
  const bool settled = phase == BlueGreenPhase::DemotingBlue &&
                       !text_at(cluster.status, schema::kStatus.moveIn.leadingSince).empty();
  return phase >= BlueGreenPhase::Promoting && !settled;
}

bool has_moved_votes(const Cluster& cluster) {
  return phase_in(cluster) >= BlueGreenPhase::Promoting;
}

bool reaches_old_servers(const Cluster& cluster) {
  return is_moving_in(cluster) || awaits_move(cluster);
}

bool is_undone_by_deletion(const Cluster& cluster, const MoveInStatus& status) {
  return cluster.deleting && status.phase >= BlueGreenPhase::Promoting &&
         !status.release_approved_at && !status.removing &&
         cluster.annotation(kDeleteDuringMoveAnnotation) != "true";
}

}  // namespace baokeeper::api
