// The server's /etc/hosts, which is a file beside its configuration. Raft knows servers by name,
// and a standby opens its first connection to another standby only in an election. DNS may have
// died with the leader's node, or be unable to start without the API server. So the file has the
// address of each member at this site, unless that member is silent and DNS may know better. Then
// its last address stands there as a comment, for the next container. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace baokeeper::pod {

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

}  // namespace baokeeper::pod
