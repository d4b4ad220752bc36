// The listeners of tls.publicSecretName and configuration.extraListeners, and what pods need for
// them. The public one takes the port of the ACME listener, which it excludes. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/resources/hcl.hpp"

#include <string_view>

namespace baokeeper::resources {

/// Where the servers find the Secret that tls.publicSecretName names, and its volume's name.
inline constexpr std::string_view kPublicTlsDirectory = "/etc/bao/public-tls";
inline constexpr std::string_view kPublicTlsVolume = "public-tls";

void write_more_listeners(HclWriter& hcl, const api::Cluster& cluster);

}  // namespace baokeeper::resources
