// Where servers look for plugin binaries. A server whose configuration names a directory that is
// not there does not start, so it is named only when plugins are asked for, and then it is a volume
// unless the image brings the binaries.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <string>
#include <vector>

namespace baokeeper::resources {

inline constexpr std::string_view kPluginDirectory = "/openbao/plugins";

/// In the server's container: spec.configuration.plugin.directory, or the one above.
std::string_view plugin_directory(const api::Cluster& cluster);
/// True when plugins or their loader are configured.
bool uses_plugin_directory(const api::Cluster& cluster);
/// True when that directory must be an empty volume: no plugin comes with the server's image.
bool needs_plugin_volume(const api::Cluster& cluster);

/// A plugin from an image that the servers do not download (spec.configuration.plugin.autoDownload
/// is false): the node pulls it, as every other image, and an init container copies the program.
struct PulledPlugin {
  std::string image;
  std::string program;  // in the image
  std::string file;     // in the directory
};

/// One for each file that is copied.
std::vector<PulledPlugin> pulled_plugins(const Inputs& inputs);

/// The variable that names the programs which the server's image must have; see pod/plugins.hpp.
kube::json::array plugin_variables(const Inputs& inputs);

/// Adds the registries that servers download from to `rules`, unless a rule is there already.
void add_plugin_egress(kube::json::array& rules, const api::Cluster& cluster);

}  // namespace baokeeper::resources
