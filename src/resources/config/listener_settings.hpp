// What spec.configuration.listener says, for each listener that it applies to: OpenBao keeps these
// settings per listener. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/resources/hcl.hpp"

namespace baokeeper::resources {

/// For the listeners that clients use.
void write_proxy_protocol(HclWriter& hcl, const api::Cluster& cluster);

/// Versions and key exchange, for every listener. Nothing without TLS.
void write_tls_settings(HclWriter& hcl, const api::Cluster& cluster);

/// A file of the servers' own certificate or CA, and the three keys that name them.
std::string tls_file(std::string_view name);
void write_tls_files(HclWriter& hcl, const api::Cluster& cluster);

/// How long and how large a request may be, and the headers of every answer.
void write_request_limits(HclWriter& hcl, const api::Cluster& cluster);

/// Probes, Jobs, servers and the operator send no X-Forwarded-For, so theirs never demands it.
enum class Callers { OnlyClients, AlsoOperator };
void write_forwarded_for(HclWriter& hcl, const api::Cluster& cluster, Callers callers);

}  // namespace baokeeper::resources
