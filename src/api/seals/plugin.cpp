// Any seal that a plugin of spec.plugins provides, by the plugin's name.
#include "kinds.hpp"

#include "baokeeper/api/least_versions.hpp"

namespace baokeeper::api::seals {
namespace {

using enum SealSetting::Kind;

constexpr SealSetting kPluginSettings[] = {
    {"pluginName", SealSetting::kElsewhere},
    {"config", SealSetting::kElsewhere, Tree},
};

std::vector<SealPeer> plugin_peers(const Cluster&, const Object&) { return {{}}; }

}  // namespace

const SealKind kPlugin{.type = "kms",
                       .block = "kms",
                       .settings = kPluginSettings,
                       .plugin_since = kKmsPluginsSince,
                       .peers = plugin_peers};

}  // namespace baokeeper::api::seals
