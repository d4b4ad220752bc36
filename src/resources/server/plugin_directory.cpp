#include "plugin_directory.hpp"

#include "../network/egress_to.hpp"

#include "baokeeper/api/plugins.hpp"
#include "baokeeper/api/store_target.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::resources {
namespace {

PulledPlugin pulled_plugin(const api::Cluster& cluster, const api::DeclaredPlugin& plugin) {
  const Object& entry = api::plugin_entry(cluster, plugin);
  const auto image = text_at(entry, schema::kPlugin.image);
  const auto repository = api::split_plugin_image(image).repository;
  // OpenBao's own images call their program as the repository.
  const auto program = text_at(entry, schema::kPlugin.binaryName);
  PulledPlugin pulled;
  pulled.image = repository == image && !plugin.version.empty()
                     ? fmt::format("{}:{}", image, plugin.version)
                     : std::string(image);
  pulled.program =
      fmt::format("/{}", program.empty() ? repository.substr(repository.rfind('/') + 1) : program);
  pulled.file = plugin.file;
  return pulled;
}

Object registry_egress(const api::Cluster& cluster, std::string_view image) {
  const auto slash = image.find('/');
  std::string_view registry = image.substr(0, slash);
  if (slash == std::string_view::npos || registry.find_first_of(".:") == std::string_view::npos) {
    registry = "docker.io";
  }
  const std::string_view host = registry.starts_with('[')
                                    ? registry.substr(1, registry.find(']') - 1)
                                    : registry.substr(0, registry.find(':'));
  return egress_to(cluster, host, api::store_port(fmt::format("https://{}", registry)));
}

}  // namespace

std::string_view plugin_directory(const api::Cluster& cluster) {
  const auto wanted = text_at(cluster.spec, schema::kSpec.configuration.plugin.directory);
  return wanted.empty() ? kPluginDirectory : wanted;
}

bool uses_plugin_directory(const api::Cluster& cluster) {
  return !array_at(cluster.spec, schema::kSpec.plugins).empty() ||
         !object_at(cluster.spec, schema::kSpec.configuration.plugin).empty();
}

bool needs_plugin_volume(const api::Cluster& cluster) {
  const auto& plugins = array_at(cluster.spec, schema::kSpec.plugins);
  const bool from_image =
      std::any_of(plugins.begin(), plugins.end(), [](const kube::json::value& plugin) {
        return plugin.is_object() && text_at(plugin.get_object(), schema::kPlugin.image).empty();
      });
  // Who names a directory and declares no plugin has programs there, and registers them by hand.
  const bool brought = plugins.empty() && plugin_directory(cluster) != kPluginDirectory;
  return uses_plugin_directory(cluster) && !from_image && !brought;
}

std::vector<PulledPlugin> pulled_plugins(const Inputs& inputs) {
  const api::PluginSet plugins = api::plugin_set(inputs.cluster, inputs.release.version);
  std::vector<PulledPlugin> all;
  for (const api::DeclaredPlugin& plugin : plugins.entries) {
    if (plugin.source == api::PluginSource::Node) {
      all.push_back(pulled_plugin(inputs.cluster, plugin));
    }
  }
  // Earlier releases named the file without the version. A catalog may still hold that name, and a
  // server of 2.7 cannot lead while the file of a registered plugin is missing.
  for (const api::DeclaredPlugin& plugin : plugins.entries) {
    const std::string file = fmt::format("{}-{}", plugin.type, plugin.name);
    if (plugin.source == api::PluginSource::Node &&
        std::ranges::count(all, file, &PulledPlugin::file) == 0) {
      all.push_back(pulled_plugin(inputs.cluster, plugin));
      all.back().file = file;
    }
  }
  return all;
}

kube::json::array plugin_variables(const Inputs& inputs) {
  const api::PluginSet plugins = api::plugin_set(inputs.cluster, inputs.release.version);
  std::vector<std::string> programs;
  for (const api::DeclaredPlugin& plugin : plugins.entries) {
    if (plugins.registers && plugin.is_for_catalog() &&
        plugin.source == api::PluginSource::ServerImage) {
      programs.push_back(fmt::format("{}/{}", plugin_directory(inputs.cluster), plugin.file));
    }
  }
  kube::json::array variables;
  if (!programs.empty()) {
    variables.push_back(Object{{"name", "BAOKEEPER_PLUGIN_PROGRAMS"},
                               {"value", fmt::format("{}", fmt::join(programs, "\n"))}});
  }
  return variables;
}

void add_plugin_egress(kube::json::array& rules, const api::Cluster& cluster) {
  const api::PluginSet plugins = api::plugin_set(cluster, cluster.version());
  const auto& network = object_at(cluster.spec, schema::kSpec.network);
  const bool all_names_by_proxy = !text_at(network, schema::kNetwork.httpsProxy).empty() &&
                                  array_at(network, schema::kNetwork.noProxy).empty();
  for (const api::DeclaredPlugin& plugin : plugins.entries) {
    if (plugin.source != api::PluginSource::Download) {
      continue;
    }
    const Object rule = registry_egress(
        cluster, text_at(api::plugin_entry(cluster, plugin), schema::kPlugin.image));
    const bool is_anywhere = rule.at("to") == egress_to(cluster, "", 0).at("to");
    if ((!all_names_by_proxy || !is_anywhere) &&
        std::ranges::count(rules, kube::json::value(rule)) == 0) {
      rules.push_back(rule);
    }
  }
}

}  // namespace baokeeper::resources
