#include "baokeeper/api/move_in.hpp"

#include "phase_members.hpp"

#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/digits.hpp"

#include <charconv>

namespace baokeeper::api {
namespace {

/// One that is not known begins again with the checks, which change nothing.
BlueGreenPhase phase_of(std::string_view text) {
  return text.empty() ? BlueGreenPhase::Idle : find_phase(text).value_or(BlueGreenPhase::Preflight);
}

std::vector<OldServer> read_old_servers(const Object& from) {
  std::vector<OldServer> servers;
  for (const auto& element : kube::array_at(from, {"oldServers"})) {
    if (const auto* part = element.if_object(); part != nullptr && !text(*part, "id").empty()) {
      servers.push_back({text(*part, "id"), text(*part, "address"), text(*part, "clusterAddress")});
    }
  }
  return servers;
}

BlueGreenPhase phase_in(const Cluster& cluster) {
  return phase_of(kube::text_at(cluster.status, {"moveIn", "phase"}));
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

std::optional<MoveInStatus> move_in_status(const Cluster& cluster) {
  const Object& from = kube::object_at(cluster.status, {"moveIn"});
  if (from.empty()) {
    return std::nullopt;
  }
  MoveInStatus status;
  status.phase = phase_in(cluster);
  read_phase_members(status, from);
  status.version = text(from, "version");
  status.seal = text(from, "seal");
  status.old_servers = read_old_servers(from);
  status.leading_since = time(from, "leadingSince");
  status.release_approved_at = time(from, "releaseApprovedAt");
  status.removing = kube::flag_at(from, {"removing"});
  status.completed_at = time(from, "completedAt");
  status.own_seal_since = time(from, "ownSealSince");
  return status;
}

Object to_json(const MoveInStatus& status) {
  Object object{{"phase", to_string(status.phase)}};
  put_phase_members(object, status);
  put(object, "version", status.version);
  put(object, "seal", status.seal);
  if (!status.old_servers.empty()) {
    auto& list = object["oldServers"].emplace_array();
    for (const OldServer& server : status.old_servers) {
      Object part{{"id", server.id}, {"address", server.address}};
      put(part, "clusterAddress", server.cluster_address);
      list.emplace_back(std::move(part));
    }
  }
  put(object, "leadingSince", status.leading_since);
  put(object, "releaseApprovedAt", status.release_approved_at);
  if (status.removing) {
    object["removing"] = true;
  }
  put(object, "completedAt", status.completed_at);
  put(object, "ownSealSince", status.own_seal_since);
  return object;
}

bool is_active(const MoveInStatus& status) { return status.phase != BlueGreenPhase::Idle; }

bool is_moving_in(const Cluster& cluster) { return phase_in(cluster) != BlueGreenPhase::Idle; }

bool awaits_data(const Cluster& cluster) {
  return !cluster.initialized() && !is_returning(cluster) &&
         (is_moving_in(cluster) || move_from(cluster));
}

bool may_have_servers(const Cluster& cluster) {
  return !are_servers_removed(cluster) &&
         (!awaits_data(cluster) || phase_in(cluster) >= BlueGreenPhase::DeployingGreen);
}

bool joins_without_seal(const Cluster& cluster) {
  const Object& move = kube::object_at(cluster.status, {"moveIn"});
  return is_moving_in(cluster) && kube::text_at(move, {"seal"}) == kShamir &&
         kube::text_at(move, {"ownSealSince"}).empty();
}

bool are_servers_removed(const Cluster& cluster) {
  return is_moving_in(cluster) && kube::flag_at(cluster.status, {"moveIn", "removing"});
}

bool are_votes_moving(const Cluster& cluster) {
  const auto phase = phase_in(cluster);
  const bool settled = phase == BlueGreenPhase::DemotingBlue &&
                       !kube::text_at(cluster.status, {"moveIn", "leadingSince"}).empty();
  return phase >= BlueGreenPhase::Promoting && !settled;
}

bool has_moved_votes(const Cluster& cluster) {
  return phase_in(cluster) >= BlueGreenPhase::Promoting;
}

bool reaches_old_servers(const Cluster& cluster) {
  return is_moving_in(cluster) || awaits_data(cluster);
}

bool is_undone_by_deletion(const Cluster& cluster, const MoveInStatus& status) {
  return cluster.deleting && status.phase >= BlueGreenPhase::Promoting &&
         !status.release_approved_at && !status.removing &&
         cluster.annotation(kDeleteDuringMoveAnnotation) != "true";
}

}  // namespace baokeeper::api
