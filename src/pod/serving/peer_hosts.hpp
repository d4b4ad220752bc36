// The server's /etc/hosts, which is a file beside its configuration. Raft knows servers by name,
// and a standby opens its first connection to another standby only in an election. DNS may have
// died with the leader's node, or be unable to start without the API server. So the file has the
// address of each member at this site, unless that member is silent and DNS may know better. Then
// its last address stands there as a comment, for the next container. Names of future and former
// members stay until DNS answers.
#pragma once

#include "server_files.hpp"

#include <boost/json.hpp>

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::pod {

/// For a member that has no pod. Linux refuses a connection to it at once, and sends nothing.
inline constexpr std::string_view kNoAddress = "255.255.255.255";

struct PeerAddress {
  std::string address;
  bool is_used = false;
  bool operator==(const PeerAddress&) const = default;
};

/// By host name.
using PeerAddresses = std::map<std::string, PeerAddress>;

/// Its path.
std::string hosts_beside(const std::string& config_file);

PeerAddresses peers_in_hosts(std::string_view hosts);

/// `hosts` with these peers in place of those that it has. It is never shorter than before, because
/// the file is mounted by itself and read at any moment, so it can only be overwritten.
std::string hosts_with_peers(std::string_view hosts, const PeerAddresses& peers);

/// What DNS would say of these pods and of the other members of Raft. `domain`: the name of the
/// headless Service.
PeerAddresses peers_among(const std::vector<boost::json::object>& pods,
                          const std::vector<Member>& others,
                          std::string_view domain);

PeerAddresses peers_in_file(const std::string& hosts_file);
/// False where that has failed.
bool write_peers(const std::string& hosts_file, const PeerAddresses& peers);

}  // namespace baokeeper::pod
