// spec.plugins and spec.configuration.plugin as servers of one version get them: where each program
// comes from, and whether the leader enters the plugins into OpenBao's catalog. Rendering, the
// rules and the checks against a running catalog all read this. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// "host/repository:tag@digest" in parts, which point into the text. A part that is absent is "".
struct PluginImage {
  std::string_view repository;  // with the host
  std::string_view tag;
  std::string_view digest;
};
PluginImage split_plugin_image(std::string_view image);

enum class PluginSource {
  ServerImage,  // `command`: the program is in the server's image
  Download,     // `image`: each server downloads it when it starts
  Node,         // `image` with autoDownload false: the node pulls it, an init container copies it
};

struct DeclaredPlugin {
  std::size_t index = 0;  // in spec.plugins
  std::string type;
  std::string name;
  std::string version;  // of a download without `version`, the tag of its image
  std::string file;     // of the program, in the plugin directory
  PluginSource source = PluginSource::ServerImage;

  /// A KMS plugin exists only in the configuration, never in the catalog.
  bool is_for_catalog() const { return type != "kms"; }
  /// "spec.plugins[2]"
  std::string path() const;

  bool operator==(const DeclaredPlugin&) const = default;
};

struct PluginSet {
  std::vector<DeclaredPlugin> entries;
  /// Each new leader makes the catalog agree with `entries`. One that fails at this cannot lead.
  bool registers = false;

  bool has_catalog_plugin() const;
  /// Null where no entry has all three.
  const DeclaredPlugin* find(std::string_view type,
                             std::string_view name,
                             std::string_view version) const;

  bool operator==(const PluginSet&) const = default;
};

/// Servers before 2.6 get no KMS plugin: they cannot lead with one in their configuration, and
/// still have the seals built in. `version`: of the servers.
PluginSet plugin_set(const Cluster& cluster, std::string_view version);

/// The entry of spec.plugins that `plugin` was read from.
const Object& plugin_entry(const Cluster& cluster, const DeclaredPlugin& plugin);

/// With downloadBehavior: continue, a server starts without a program that it could not download,
/// and then cannot lead, because it cannot register the plugin.
bool may_start_without_program(const Cluster& cluster, const PluginSet& plugins);

/// For a copy of the data, whose pod must reach no registry: where its spec leaves that open and
/// has a plugin for the catalog from an image, the node pulls the plugins.
void let_node_pull_plugins(Cluster& copy);

/// What of a pod's plugin settings depends on its server's version; "" where nothing does. An
/// upgrade keeps the configuration that runs only while this stays the same, see
/// kPluginsAnnotation.
std::string plugin_mode(const Cluster& cluster, std::string_view version);

}  // namespace baokeeper::api
