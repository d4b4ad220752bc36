// The plugins' part of the server's configuration. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/resources/hcl.hpp"

#include <string_view>

namespace baokeeper::resources {

/// What spec.configuration.plugin leaves open. `version`: of the servers.
void write_plugin_defaults(HclWriter& hcl, const api::Cluster& cluster, std::string_view version);

/// A block for each plugin.
void write_plugins(HclWriter& hcl, const api::Cluster& cluster, std::string_view version);

}  // namespace baokeeper::resources
