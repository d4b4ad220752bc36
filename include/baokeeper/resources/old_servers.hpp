// What a cluster's objects need while its data comes from servers elsewhere (spec.moveFrom): whom
// new servers join, the names by which the old ones know each other, and a way through the network
// policy. Pure. Nothing of it is left in a rendered configuration afterwards. The peer of a standby
// is joined and admitted in the same way, for good.
#pragma once

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::resources {

/// The retry_join blocks of the old servers, for ConfigMap <c>-members. `ca_pem`: who signed their
/// certificates; "" without TLS. `server_name`: what those have in place of the hosts, or "".
std::string join_blocks(const api::MoveFrom& from,
                        std::string_view ca_pem,
                        std::string_view server_name);
std::string join_blocks(const api::PeerSite& peer, std::string_view ca_pem);

/// dnsConfig of the servers' pods. The old ones may know each other by names that only their own
/// namespace completes, as those of the openbao-helm chart do. An empty object: none is needed.
kube::Object old_servers_dns(const api::Cluster& cluster, std::string_view usual);

/// Rules that let old and new servers, or those of two sites, reach each other, both ways.
kube::json::array old_servers_egress(const api::Cluster& cluster);
kube::json::array old_servers_ingress(const api::Cluster& cluster);

/// Directories in which the servers can write files, besides those of every server (/tmp,
/// /bao/data).
std::vector<std::string> writable_log_directories(const api::Cluster& cluster);

}  // namespace baokeeper::resources
