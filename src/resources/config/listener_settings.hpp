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

}  // namespace baokeeper::resources
