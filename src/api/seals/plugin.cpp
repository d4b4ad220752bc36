// Any seal that a plugin of spec.plugins provides, by the plugin's name.
#include "kinds.hpp"

#include "baokeeper/api/least_versions.hpp"

namespace baokeeper::api::seals {
namespace {

constexpr SealSetting kPluginSettings[] = {
    {schema::kPluginSeal.pluginName, SealSetting::kElsewhere},
    {schema::kPluginSeal.config, SealSetting::kElsewhere},
};

std::vector<SealPeer> plugin_peers(const Cluster&, const Object&) { return {{}}; }

}  // namespace

const SealKind kPlugin{.type = "kms",
                       .block = schema::kUnseal.kms,
                       .settings = kPluginSettings,
                       .plugin_since = kKmsPluginsSince,
                       .peers = plugin_peers};

}  // namespace baokeeper::api::seals
