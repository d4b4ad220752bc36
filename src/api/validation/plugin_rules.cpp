// Rules about spec.plugins that need no answer from a server: entries with which a server would not
// start, or could not lead. servers/plugins.hpp compares them with the catalog of a running
// cluster.

#include "field_rules.hpp"

#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/plugins.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/api/seal_change.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

namespace baokeeper::api {
namespace {

/// The version of servers that get these entries and want them in their long form; "" for none.
std::string version_with_long_entries(const Cluster& cluster) {
  if (is_before(cluster.version(), kShortPluginEntriesSince)) {
    return std::string(cluster.version());
  }
  const auto release = cluster.release();
  return release && is_before(release->version, kShortPluginEntriesSince) ? release->version : "";
}

void check_long_entry(const Cluster& cluster, const DeclaredPlugin& plugin, Problems& problems) {
  const std::string running = version_with_long_entries(cluster);
  if (running.empty()) {
    return;
  }
  const std::string when =
      running == cluster.version()
          ? fmt::format("before OpenBao {}", kShortPluginEntriesSince)
          : fmt::format("as long as servers of {} run: they get the plugin before the new version",
                        running);
  const Object& entry = plugin_entry(cluster, plugin);
  for (const auto* needed :
       {&schema::kPlugin.version, &schema::kPlugin.binaryName, &schema::kPlugin.sha256sum}) {
    if (is_missing(entry, *needed)) {
      invalid(problems, fmt::format("{}.{}", plugin.path(), name_of(*needed)), "is needed " + when);
    }
  }
  const auto image = text_at(entry, schema::kPlugin.image);
  const auto repository = split_plugin_image(image).repository;
  if (plugin.source == PluginSource::Download && repository != image &&
      !is_missing(entry, schema::kPlugin.version)) {
    invalid(problems,
            plugin.path() + ".image",
            fmt::format("must be {} without tag and digest, because OpenBao {} appends the version "
                        "as the tag",
                        repository,
                        running));
  }
}

void check_short_entry(const Cluster& cluster, const DeclaredPlugin& plugin, Problems& problems) {
  if (plugin.source != PluginSource::Download || !version_with_long_entries(cluster).empty()) {
    return;
  }
  const Object& entry = plugin_entry(cluster, plugin);
  if (plugin.version.empty()) {
    invalid(problems,
            plugin.path() + ".version",
            "is needed where the image has no tag, or the server does not start");
  }
  if (is_missing(entry, schema::kPlugin.sha256sum) &&
      split_plugin_image(text_at(entry, schema::kPlugin.image)).digest.empty()) {
    invalid(problems,
            plugin.path() + ".sha256sum",
            "is needed where the image has no digest (@sha256:...), or the server does not start");
  }
}

/// OpenBao stores any version, and from then on fails to list its catalog, which a leader that
/// registers plugins has to do. It reads "1", "v1.2" and "1.2.0-rc1" as versions.
bool is_catalog_version(std::string_view version) {
  version.remove_prefix(version.starts_with('v') ? 1 : 0);
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 ||
           std::string_view(".+~-").find(static_cast<char>(c)) != std::string_view::npos;
  };
  return !version.empty() && std::isdigit(static_cast<unsigned char>(version.front())) != 0 &&
         std::ranges::all_of(version, is_allowed);
}

/// The seal that servers still start with beside the one in spec; "" for none.
std::string outgoing_seal(const Cluster& cluster) {
  const auto former = with_former_seal(cluster);
  const std::string name =
      former ? seal_name(*former)
             : std::string(text_at(cluster.status, schema::kStatus.workload.seal));
  return name == seal_name(cluster) ? "" : name;
}

bool runs_seal_as_plugin(const Cluster& cluster, const std::string& name) {
  const auto release = cluster.release();
  if (!release || is_before(release->version, kKmsPluginsSince)) {
    return false;
  }
  const auto kinds = seal_kinds();
  const auto kind = std::ranges::find(kinds, std::string_view(name), &SealKind::type);
  if (kind == kinds.end()) {  // a seal of type kms has the name of its plugin
    return name != kShamir;
  }
  const std::string_view since = (*kind)->plugin_since;
  // Before that version only the images with HSM support have pkcs11 built in.
  const bool needs_hsm_image =
      name == "pkcs11" && text_at(cluster.status, schema::kStatus.workload.sealPlugin) == name;
  return needs_hsm_image || (!since.empty() && !is_before(release->version, since));
}

void check_outgoing_seal(const Cluster& cluster, const PluginSet& plugins, Problems& problems) {
  const std::string name = outgoing_seal(cluster);
  const bool declared = std::ranges::any_of(plugins.entries, [&name](const DeclaredPlugin& plugin) {
    return !plugin.is_for_catalog() && plugin.name == name;
  });
  if (!name.empty() && !declared && runs_seal_as_plugin(cluster, name)) {
    invalid(problems,
            "spec.plugins",
            fmt::format("needs the entry of type kms for {} until the data has left that seal; put "
                        "it back until the Event SealChangeCompleted",
                        name));
  }
}

}  // namespace

void check_plugins(const Cluster& cluster, Problems& problems) {
  const PluginSet plugins = plugin_set(cluster, cluster.version());
  std::set<std::string> seen;
  bool any_image = false;
  bool any_command = false;
  for (const DeclaredPlugin& plugin : plugins.entries) {
    const bool has_image = plugin.source != PluginSource::ServerImage;
    any_image = any_image || has_image;
    any_command = any_command || (!has_image && !plugin.file.empty());
    // The catalog can hold several versions of a plugin; of a KMS plugin a server takes one.
    const std::string version = plugin.is_for_catalog() ? plugin.version : "";
    if (plugin.type.empty() || plugin.name.empty()) {
      invalid(problems, plugin.path(), "needs a type and a name");
    } else if (!seen.insert(fmt::format("{}/{}/{}", plugin.type, plugin.name, version)).second) {
      invalid(problems,
              plugin.path() + ".name",
              plugin.is_for_catalog()
                  ? "is there twice for this type and version; remove one of the entries"
                  : "is there twice for type kms, which has one version at a time; remove one of "
                    "the entries");
    }
    if (plugin.file.empty()) {
      invalid(
          problems, plugin.path() + ".image", "needs image or command to say where the binary is");
    }
    check_long_entry(cluster, plugin, problems);
    check_short_entry(cluster, plugin, problems);
    if (plugins.registers && !version.empty() && !is_catalog_version(version)) {
      invalid(problems,
              plugin.path() + ".version",
              fmt::format("must be a version such as v1.2.0: with \"{}\" in OpenBao's catalog no "
                          "server could lead",
                          version));
    }
  }
  if (any_image && any_command) {
    not_supported(problems,
                  "spec.plugins",
                  "plugins from images and plugins that the server's image brings (command) "
                  "cannot be mixed, because they share one directory; use image for all");
  }
  check_outgoing_seal(cluster, plugins, problems);
}

void notice_plugins(const Cluster& cluster, Problems& notices) {
  if (may_start_without_program(cluster, plugin_set(cluster, cluster.version()))) {
    notices.push_back(
        {"spec.configuration.plugin.downloadBehavior",
         "PluginMayBeMissing",
         "spec.configuration.plugin.downloadBehavior is continue: a server that could "
         "not download a plugin looks healthy and cannot lead, because it cannot "
         "register the plugin. Remove the field."});
  }
}

}  // namespace baokeeper::api
