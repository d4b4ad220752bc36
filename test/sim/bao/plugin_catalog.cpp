#include "sim/bao/plugin_catalog.hpp"

#include "sim/bao/hcl.hpp"

#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace baokeeper::sim {
namespace {

/// What a configuration declares for the catalog.
struct DeclaredPlugins {
  bool registers = false;
  bool downloads = false;
  std::map<std::string, boost::json::object> records;  // by plugin_record_path()
};

bool has_plugins_of_2_7(std::string_view version) { return !is_newer("2.7.0-0", version); }

DeclaredPlugins declared_plugins(const PluginHost& host) {
  DeclaredPlugins declared;
  declared.registers = has_plugins_of_2_7(host.version);
  if (host.config.find("plugin") == std::string_view::npos) {
    return declared;  // most have none, and elections are many
  }
  const auto parsed = parse_hcl(host.config);
  if (!parsed.ok()) {
    return declared;
  }
  declared.registers = parsed->flag("plugin_auto_register", declared.registers);
  declared.downloads = parsed->flag("plugin_auto_download");
  for (const HclBlock& block : parsed->blocks) {
    if (block.type != "plugin" || block.labels.size() != 2 || block.labels[0] == "kms") {
      continue;
    }
    const std::string version = block.body.text("version");
    const bool oci = !block.body.text("image").empty();
    const std::string command =
        oci ? fmt::format("{}-{}-{}", block.labels[0], block.labels[1], version)
            : block.body.text("command");
    declared.records[plugin_record_path(block.labels[0] + "/" + block.labels[1], version)] = {
        {"command", command}, {"declarative", true}, {"oci", oci}};
  }
  return declared;
}

bool lacks_program(const DeclaredPlugins& declared,
                   const boost::json::object& wanted,
                   const boost::json::object& record) {
  if (wanted.at("oci").as_bool()) {
    return !declared.downloads || !record.at("oci").as_bool();
  }
  const std::string_view command = record.at("command").as_string();
  return record.at("oci").as_bool() ? record.at("command") != wanted.at("command")
                                    : command.starts_with("missing");
}

}  // namespace

std::string plugin_record_path(std::string_view plugin, std::string_view version) {
  return fmt::format("{}{}/{}", kPluginCatalog, plugin, version);
}

boost::json::object registered_by_hand(std::string_view command) {
  return {{"command", command}, {"declarative", false}, {"oci", false}};
}

void add_registered(boost::json::object& catalog, const Storage& storage, Index applied) {
  for (const std::string& path : storage.list(kPluginCatalog, applied)) {
    const auto first = path.find('/');
    const auto last = path.rfind('/');
    catalog["detailed"].as_array().push_back(
        boost::json::object{{"builtin", false},
                            {"type", path.substr(0, first)},
                            {"name", path.substr(first + 1, last - first - 1)},
                            {"version", path.substr(last + 1)}});
  }
}

bool has_kms_program(std::string_view config, std::string_view name) {
  const auto parsed = parse_hcl(config);
  const std::vector<std::string> labels{"kms", std::string(name)};
  return parsed.ok() && std::ranges::any_of(parsed->blocks, [&](const HclBlock& block) {
           return block.type == "plugin" && block.labels == labels &&
                  (block.body.text("image").empty() || parsed->flag("plugin_auto_download"));
         });
}

std::string plugin_setup_error(const PluginHost& host, const Storage& storage, Index applied) {
  const DeclaredPlugins declared = declared_plugins(host);
  if (!declared.registers) {
    return {};
  }
  constexpr std::string_view kNoProgram =
      "error while validating the command path: no such file or directory";
  for (const auto& [path, wanted] : declared.records) {
    const auto stored = storage.get(path, applied);
    std::string_view why;
    if (stored && has_plugins_of_2_7(host.version) &&
        lacks_program(declared, wanted, stored->as_object())) {
      why = kNoProgram;
    } else if (stored && !stored->at("declarative").as_bool()) {
      why =
          "conflicts with existing non-declarative plugin; do not specify existing plugins in the "
          "server configuration";
    }
    if (why.empty() && host.leads && stored != boost::json::value(wanted) &&
        lacks_program(declared, wanted, wanted)) {
      why = kNoProgram;
    }
    if (!why.empty()) {
      return fmt::format("failed to set up declarative plugins: {}", why);
    }
  }
  return {};
}

void register_declared(const PluginHost& host, Storage& storage, Index index) {
  const DeclaredPlugins declared = declared_plugins(host);
  if (!declared.registers) {
    return;
  }
  for (const std::string& below : storage.list(kPluginCatalog, index)) {
    const std::string path = std::string(kPluginCatalog) + below;
    if (storage.get(path, index)->at("declarative").as_bool() && !declared.records.contains(path)) {
      storage.put(path, nullptr, index);
    }
  }
  for (const auto& [path, record] : declared.records) {
    storage.put(path, record, index);
  }
}

}  // namespace baokeeper::sim
