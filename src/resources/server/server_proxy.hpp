// spec.network.httpsProxy: the way of the servers to a KMS, an identity provider or a plugin's
// registry where they have no direct one. All of it is nothing without that field. Pure.
#pragma once

#include "baokeeper/resources/inputs.hpp"

namespace baokeeper::resources {

/// HTTPS_PROXY and NO_PROXY of the server's container.
kube::json::array proxy_variables(const Inputs& inputs);
kube::json::array proxy_egress(const api::Cluster& cluster);

}  // namespace baokeeper::resources
