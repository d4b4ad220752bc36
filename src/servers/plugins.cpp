#include "baokeeper/servers/plugins.hpp"

#include "baokeeper/api/least_versions.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::servers {
namespace {

using api::DeclaredPlugin;
using api::PluginSet;
using api::PluginSource;
using VerdictKind = PluginVerdict::Kind;

/// From here on a server looks for the stored file of a plugin before it would store another one.
constexpr std::string_view kChecksStoredFileSince = "2.7.0";

std::string plugin_title(const RegisteredPlugin& plugin) {
  return fmt::format("the {} plugin {}{}{}",
                     plugin.type,
                     plugin.name,
                     plugin.version.empty() ? "" : " ",
                     plugin.version);
}

const DeclaredPlugin* declared_in(const PluginSet& plugins, const RegisteredPlugin& plugin) {
  return plugins.find(plugin.type, plugin.name, plugin.version);
}

/// As it was read, or as it follows from the leader's settings; `command` is "" where unknown.
std::optional<bao::PluginRegistration> registration_of(const PluginChange& change,
                                                       const RegisteredPlugin& plugin) {
  if (plugin.registration || !change.before) {
    return plugin.registration;
  }
  const DeclaredPlugin* had = declared_in(*change.before, plugin);
  if (had == nullptr) {
    return bao::PluginRegistration{};
  }
  return bao::PluginRegistration{.command = had->file,
                                 .declarative = change.before->registers,
                                 .oci = had->source == PluginSource::Download};
}

/// Whether servers with `plugins` have the program that the catalog names.
bool has_program(const PluginSet& plugins,
                 const RegisteredPlugin& plugin,
                 const std::optional<bao::PluginRegistration>& stored) {
  return std::ranges::any_of(plugins.entries, [&](const DeclaredPlugin& entry) {
    const bool same_plugin = entry.type == plugin.type && entry.name == plugin.name;
    if (!stored || stored->command.empty()) {
      return same_plugin && (plugin.version.empty() || entry.version == plugin.version);
    }
    // A download is a link, which OpenBao follows only for a plugin that was registered as one.
    if (entry.source == PluginSource::Download && !stored->oci) {
      return false;
    }
    const bool has_short_name = entry.source == PluginSource::Node &&
                                stored->command == fmt::format("{}-{}", entry.type, entry.name);
    return entry.file == stored->command || has_short_name;
  });
}

bool loses_program(const PluginChange& change,
                   const RegisteredPlugin& plugin,
                   const std::optional<bao::PluginRegistration>& stored) {
  const bool had =
      change.moves_in || (change.before && has_program(*change.before, plugin, stored));
  return had && !has_program(change.after, plugin, stored);
}

/// Servers get another version of it, and with `registered`, one that the catalog has already.
bool has_successor(const PluginChange& change,
                   const RegisteredPlugin& plugin,
                   const PluginInventory* registered = nullptr) {
  return std::ranges::any_of(change.after.entries, [&](const DeclaredPlugin& entry) {
    const auto is_entry = [&entry](const RegisteredPlugin& other) {
      return other.type == entry.type && other.name == entry.name && other.version == entry.version;
    };
    return entry.type == plugin.type && entry.name == plugin.name &&
           (registered == nullptr || std::ranges::any_of(registered->registered, is_entry));
  });
}

bool uses_plugin(const MountView& mount,
                 const RegisteredPlugin& plugin,
                 const PluginChange& change,
                 const PluginInventory& inventory) {
  if (plugin.type == "database") {
    // Which connections name it, the operator may not read. It only makes sure that they had the
    // chance to move to the next version.
    const bool skips_a_step =
        has_successor(change, plugin) && !has_successor(change, plugin, &inventory);
    return mount.type == "database" && (change.moves_in || skips_a_step);
  }
  return mount.kind == plugin.type && mount.type == plugin.name &&
         (mount.version == plugin.version ||
          (mount.version == "latest" && !has_successor(change, plugin)));
}

std::string way_to_keep(const PluginChange& change,
                        const RegisteredPlugin& plugin,
                        const std::optional<bao::PluginRegistration>& stored) {
  const std::string file = stored && !stored->command.empty() && !stored->oci
                               ? fmt::format(", with its program as file {}", stored->command)
                               : "";
  if (change.moves_in) {
    return fmt::format("Declare it in spec.plugins{}.", file);
  }
  if (declared_in(change.after, plugin) != nullptr) {
    return "Keep the entry in spec.plugins as it was, and declare the other program under another "
           "version.";
  }
  return "Keep its entry until nothing uses it.";
}

/// The plugin leaves the catalog, or its program the servers.
PluginVerdict judge_loss(const PluginChange& change,
                         const PluginInventory& inventory,
                         const RegisteredPlugin& plugin,
                         const std::optional<bao::PluginRegistration>& stored) {
  if (!inventory.mounts) {
    return {VerdictKind::Unknown,
            fmt::format("With this spec.plugins the servers lack {}, and it is not known whether a "
                        "mount uses it: {}.",
                        plugin_title(plugin),
                        inventory.mounts_error)};
  }
  std::vector<std::string> users;
  for (const MountView& mount : *inventory.mounts) {
    if (uses_plugin(mount, plugin, change, inventory)) {
      users.push_back(place_of(mount));
    }
  }
  if (users.empty()) {
    return {};
  }
  return {VerdictKind::Conflict,
          fmt::format("With this spec.plugins the servers lack {}, which {}{} {}. {}",
                      plugin_title(plugin),
                      users.front(),
                      users.size() > 1 ? fmt::format(" and {} more", users.size() - 1) : "",
                      plugin.type == "database" ? "may use"
                      : users.size() > 1        ? "use"
                                                : "uses",
                      way_to_keep(change, plugin, stored))};
}

PluginVerdict judge_registered(const PluginChange& change,
                               const PluginInventory& inventory,
                               const RegisteredPlugin& plugin) {
  const auto stored = registration_of(change, plugin);
  const DeclaredPlugin* wanted = declared_in(change.after, plugin);
  const bool lost = loses_program(change, plugin, stored);
  if (wanted == nullptr || !change.after.registers) {
    const bool deleted = change.after.registers && stored && stored->declarative;
    return deleted || lost ? judge_loss(change, inventory, plugin, stored) : PluginVerdict{};
  }
  if (stored ? !stored->declarative : change.moves_in) {
    return {VerdictKind::Conflict,
            fmt::format("{} declares {}, which {} registered by hand, so no server of {} could "
                        "lead. Set spec.configuration.plugin.autoRegister to false.",
                        wanted->path(),
                        plugin_title(plugin),
                        plugin.registration ? "was" : "seems to be",
                        change.version)};
  }
  if (lost && stored && !api::is_before(change.version, kChecksStoredFileSince)) {
    return {
        VerdictKind::Conflict,
        fmt::format("{} brings {} in another way than the catalog has it (file {}), and then no "
                    "server of {} could lead. {}",
                    wanted->path(),
                    plugin_title(plugin),
                    stored->command,
                    change.version,
                    way_to_keep(change, plugin, stored))};
  }
  return {};
}

}  // namespace

std::string place_of(const MountView& mount) {
  const std::string path = (mount.kind == "auth" ? "auth/" : "") + mount.path;
  return mount.name_space.empty() ? path
                                  : fmt::format("{} in namespace {}", path, mount.name_space);
}

PluginVerdict judge_plugins(const PluginChange& change, const PluginInventory& inventory) {
  PluginVerdict verdict;
  for (const RegisteredPlugin& plugin : inventory.registered) {
    PluginVerdict found = judge_registered(change, inventory, plugin);
    if (found.kind == VerdictKind::Conflict) {
      return found;
    }
    if (verdict.kind == VerdictKind::Fits) {
      verdict = std::move(found);
    }
  }
  return verdict;
}

}  // namespace baokeeper::servers
