// What the seal of a cluster (api/seal.hpp) needs in its objects: a stanza of the configuration,
// files and variables of the servers, and a way through the network policy.
#pragma once

#include "baokeeper/resources/hcl.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <string_view>
#include <vector>

namespace baokeeper::resources {

/// `key_id`: what the servers call the static seal's key. `credentials`: keys that the Secret with
/// credentials has.
void write_seal(HclWriter& hcl,
                const api::Cluster& cluster,
                std::string_view key_id,
                const std::vector<std::string>& credentials);

/// The volume with the static key, or with credentials; nothing for a seal without a Secret.
kube::json::array seal_volumes(const api::Cluster& cluster);
kube::json::array seal_mounts(const api::Cluster& cluster);
kube::json::array seal_variables(const Inputs& inputs);

/// Rules that let the servers reach whoever unseals them.
kube::json::array seal_egress(const api::Cluster& cluster);

}  // namespace baokeeper::resources
