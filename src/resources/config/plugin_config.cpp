#include "plugin_config.hpp"

#include "setting.hpp"

#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/api/plugins.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"

namespace baokeeper::resources {
namespace {

constexpr Setting kPlugin[] = {
    {schema::kPlugin.version, "version"},
    {schema::kPlugin.binaryName, "binary_name"},
    {schema::kPlugin.sha256sum, "sha256sum"},
    {schema::kPlugin.args, "args"},
    {schema::kPlugin.env, "env"},
};

/// Without it a server cannot unseal, or cannot lead.
bool is_essential(const api::Cluster& cluster,
                  const api::PluginSet& plugins,
                  const api::DeclaredPlugin& plugin) {
  if (plugin.is_for_catalog()) {
    return plugins.registers;
  }
  const auto former = api::with_former_seal(cluster);
  return plugin.name == api::seal_name(cluster) ||
         (former && plugin.name == api::seal_name(*former));
}

}  // namespace

void write_plugin_defaults(HclWriter& hcl, const api::Cluster& cluster, std::string_view version) {
  if (api::is_before(version, api::kDeclaredPluginsSince)) {
    return;
  }
  const auto& loader = object_at(cluster.spec, schema::kSpec.configuration.plugin);
  const api::PluginSet plugins = api::plugin_set(cluster, version);
  bool downloads = false;
  bool downloads_essential = false;
  for (const api::DeclaredPlugin& plugin : plugins.entries) {
    if (plugin.source == api::PluginSource::Download) {
      downloads = true;
      downloads_essential = downloads_essential || is_essential(cluster, plugins, plugin);
    }
  }
  if (downloads && at(loader, schema::kPluginLoader.autoDownload).is_null()) {
    hcl.attribute("plugin_auto_download", true);
    // Such servers have started without any download so far, and may reach no registry.
    if (!downloads_essential && text_at(loader, schema::kPluginLoader.downloadBehavior).empty()) {
      hcl.attribute("plugin_download_behavior", "continue");
    }
  }
  // OpenBao's default depends on its version, and a file outlives the version that it was made for.
  if (plugins.has_catalog_plugin() && at(loader, schema::kPluginLoader.autoRegister).is_null()) {
    hcl.attribute("plugin_auto_register", plugins.registers);
  }
}

void write_plugins(HclWriter& hcl, const api::Cluster& cluster, std::string_view version) {
  const api::PluginSet plugins = api::plugin_set(cluster, version);
  for (const api::DeclaredPlugin& plugin : plugins.entries) {
    const kube::Object& entry = api::plugin_entry(cluster, plugin);
    hcl.begin("plugin", {plugin.type, plugin.name});
    if (plugin.source == api::PluginSource::Download) {
      hcl.attribute("image", text_at(entry, schema::kPlugin.image));
    } else {
      hcl.attribute("command", plugin.file);
    }
    write_settings(hcl, entry, kPlugin);
    hcl.end();
  }
}

}  // namespace baokeeper::resources
