#include "peer_hosts.hpp"

#include "../atomic_file.hpp"
#include "../health_request.hpp"

#include "baokeeper/base/json.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

namespace baokeeper::pod {
namespace {

constexpr std::string_view kPeersHeading = "\n# The other servers, as Baokeeper has found them.\n";

}  // namespace

std::string hosts_beside(const std::string& config_file) {
  return std::filesystem::path(config_file).replace_filename("hosts");
}

PeerAddresses peers_in_hosts(std::string_view hosts) {
  PeerAddresses peers;
  for (const auto line :
       lines_of(hosts.substr(std::min(hosts.find(kPeersHeading), hosts.size())))) {
    const bool is_comment = line.starts_with('#');
    std::istringstream words{std::string(line.substr(is_comment ? 1 : 0))};
    std::string address;
    if (std::string host; words >> address >> host && is_address(address)) {
      peers[host] = {address, !is_comment};
    }
  }
  return peers;
}

std::string hosts_with_peers(std::string_view hosts, const PeerAddresses& peers) {
  std::string text(hosts.substr(0, hosts.find(kPeersHeading)));
  text += kPeersHeading;
  for (const auto& [host, peer] : peers) {
    text += fmt::format("{}{} {}\n", peer.is_used ? ' ' : '#', peer.address, host);
  }
  text.resize(std::max(text.size(), hosts.size()), '\n');
  return text;
}

PeerAddresses peers_among(const std::vector<boost::json::object>& pods,
                          const std::vector<Member>& others,
                          std::string_view domain) {
  PeerAddresses peers;
  for (const Member& member : others) {
    if (member.host == fmt::format("{}.{}", member.name, domain)) {
      peers[member.host] = {std::string(kNoAddress), true};
    }
  }
  for (const boost::json::object& pod : pods) {
    const std::string address(json_members::text_at(pod, {"status", "podIP"}));
    const auto name = json_members::text_at(pod, {"spec", "hostname"});
    if (is_address(address) &&
        json_members::text_at(pod, {"metadata", "deletionTimestamp"}).empty() &&
        json_members::text_at(pod, {"spec", "subdomain"}) == domain.substr(0, domain.find('.'))) {
      peers[fmt::format("{}.{}", name, domain)] = {address, true};
    }
  }
  return peers;
}

PeerAddresses peers_in_file(const std::string& hosts_file) {
  const auto hosts = read_file(hosts_file);
  return hosts ? peers_in_hosts(*hosts) : PeerAddresses();
}

bool write_peers(const std::string& hosts_file, const PeerAddresses& peers) {
  const auto before = read_file(hosts_file);
  std::fstream file(hosts_file, std::ios::in | std::ios::out);
  return before && file << hosts_with_peers(*before, peers) << std::flush;
}

}  // namespace baokeeper::pod
