#include "baokeeper/api/plugins.hpp"

#include "baokeeper/api/least_versions.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::api {
namespace {

DeclaredPlugin read_plugin(const Object& entry, std::size_t index, bool servers_download) {
  DeclaredPlugin plugin;
  plugin.index = index;
  plugin.type = text_at(entry, schema::kPlugin.type);
  plugin.name = text_at(entry, schema::kPlugin.name);
  plugin.version = text_at(entry, schema::kPlugin.version);
  const auto image = text_at(entry, schema::kPlugin.image);
  if (image.empty()) {
    plugin.file = text_at(entry, schema::kPlugin.command);
    return plugin;
  }
  plugin.source = servers_download ? PluginSource::Download : PluginSource::Node;
  if (servers_download && plugin.version.empty()) {
    plugin.version = split_plugin_image(image).tag;
  }
  // OpenBao's name for a download. The catalog stores it, so the node's copy has the same.
  const bool versioned = servers_download || (plugin.is_for_catalog() && !plugin.version.empty());
  plugin.file = versioned ? fmt::format("{}-{}-{}", plugin.type, plugin.name, plugin.version)
                          : fmt::format("{}-{}", plugin.type, plugin.name);
  return plugin;
}

}  // namespace

PluginImage split_plugin_image(std::string_view image) {
  PluginImage parts;
  if (const auto at = image.find('@'); at != std::string_view::npos) {
    parts.digest = image.substr(at + 1);
    image = image.substr(0, at);
  }
  // A colon before the last slash belongs to the registry's port.
  const auto last = image.find_last_of(":/");
  if (last != std::string_view::npos && image[last] == ':') {
    parts.tag = image.substr(last + 1);
    image = image.substr(0, last);
  }
  parts.repository = image;
  return parts;
}

std::string DeclaredPlugin::path() const { return fmt::format("spec.plugins[{}]", index); }

bool PluginSet::has_catalog_plugin() const {
  return std::ranges::any_of(entries, &DeclaredPlugin::is_for_catalog);
}

const DeclaredPlugin* PluginSet::find(std::string_view type,
                                      std::string_view name,
                                      std::string_view version) const {
  const auto found = std::ranges::find_if(entries, [&](const DeclaredPlugin& plugin) {
    return plugin.type == type && plugin.name == name && plugin.version == version;
  });
  return found == entries.end() ? nullptr : &*found;
}

PluginSet plugin_set(const Cluster& cluster, std::string_view version) {
  const auto& loader = object_at(cluster.spec, schema::kSpec.configuration.plugin);
  const bool servers_download = flag_at(loader, schema::kPluginLoader.autoDownload, true);
  PluginSet plugins;
  plugins.registers = flag_at(
      loader, schema::kPluginLoader.autoRegister, !is_before(version, kRegistersByDefaultSince));
  const auto& entries = array_at(cluster.spec, schema::kSpec.plugins);
  for (std::size_t index = 0; index < entries.size(); ++index) {
    if (const auto* entry = entries[index].if_object()) {
      DeclaredPlugin plugin = read_plugin(*entry, index, servers_download);
      if (plugin.is_for_catalog() || !is_before(version, kKmsPluginsSince)) {
        plugins.entries.push_back(std::move(plugin));
      }
    }
  }
  return plugins;
}

const Object& plugin_entry(const Cluster& cluster, const DeclaredPlugin& plugin) {
  return array_at(cluster.spec, schema::kSpec.plugins).at(plugin.index).as_object();
}

bool may_start_without_program(const Cluster& cluster, const PluginSet& plugins) {
  const auto behavior = text_at(cluster.spec, schema::kSpec.configuration.plugin.downloadBehavior);
  return plugins.registers && behavior == "continue" &&
         std::ranges::any_of(plugins.entries, [](const DeclaredPlugin& plugin) {
           return plugin.is_for_catalog() && plugin.source == PluginSource::Download;
         });
}

void let_node_pull_plugins(Cluster& copy) {
  const PluginSet plugins = plugin_set(copy, copy.version());
  const bool downloads = std::ranges::any_of(plugins.entries, [](const DeclaredPlugin& plugin) {
    return plugin.is_for_catalog() && plugin.source == PluginSource::Download;
  });
  if (downloads && at(copy.spec, schema::kSpec.configuration.plugin.autoDownload).is_null()) {
    put_at(copy.spec, schema::kSpec.configuration.plugin.autoDownload) = false;
  }
}

std::string plugin_mode(const Cluster& cluster, std::string_view version) {
  const PluginSet plugins = plugin_set(cluster, version);
  std::string mode;
  if (plugins.has_catalog_plugin()) {
    mode = plugins.registers ? "registered" : "unregistered";
  }
  if (plugins.entries.size() < array_at(cluster.spec, schema::kSpec.plugins).size()) {
    mode += mode.empty() ? "without-kms" : ",without-kms";
  }
  return mode;
}

}  // namespace baokeeper::api
