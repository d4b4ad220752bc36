#include "sim/bao/plugins.hpp"

#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;

struct Plugin {
  std::string_view type;
  std::string_view name;
  bool left = false;  // the main distribution, with 2.7
};

constexpr Plugin kPlugins[] = {
    {"auth", "approle"},      {"auth", "cert"},
    {"auth", "jwt"},          {"auth", "kerberos", true},
    {"auth", "kubernetes"},   {"auth", "ldap", true},
    {"auth", "oidc"},         {"auth", "radius", true},
    {"auth", "userpass"},     {"database", "mysql-database-plugin"},
    {"secret", "kubernetes"}, {"secret", "kv"},
    {"secret", "ldap", true}, {"secret", "openldap", true},
    {"secret", "pki"},        {"secret", "rabbitmq"},
    {"secret", "ssh"},        {"secret", "totp"},
    {"secret", "transit"},
};

constexpr std::string_view kSealsThatLeft[] = {
    "alicloudkms", "awskms", "azurekeyvault", "gcpckms", "ocikms", "pkcs11"};

bool before_2_7(std::string_view version) {
  const auto parsed = parse_version(version);
  return parsed.ok() && (parsed->major < 2 || (parsed->major == 2 && parsed->minor < 7));
}

json::object mount(std::string_view version, std::string_view type, bool known) {
  return {{"type", type},
          {"plugin_version", ""},
          {"running_plugin_version", known ? fmt::format("v{}+builtin.bao", version) : ""}};
}

}  // namespace

bool has_plugin(std::string_view version, std::string_view type, std::string_view name) {
  return std::ranges::any_of(kPlugins, [&](const Plugin& plugin) {
    return plugin.type == type && plugin.name == name && (!plugin.left || before_2_7(version));
  });
}

json::object plugin_catalog(std::string_view version) {
  json::object data;
  json::array detailed;
  for (const auto& plugin : kPlugins) {
    if (plugin.left && !before_2_7(version)) {
      continue;
    }
    auto& names = data[plugin.type];
    (names.is_array() ? names.get_array() : names.emplace_array()).emplace_back(plugin.name);
    detailed.push_back(json::object{{"builtin", true},
                                    {"name", plugin.name},
                                    {"type", plugin.type},
                                    {"version", fmt::format("v{}+builtin.bao", version)}});
  }
  data["detailed"] = std::move(detailed);
  return data;
}

bool has_seal(std::string_view version, std::string_view type) {
  return before_2_7(version) || std::ranges::find(kSealsThatLeft, type) == std::end(kSealsThatLeft);
}

json::object mount_table(std::string_view version,
                         std::string_view type,
                         bool root_namespace,
                         const json::object& mounted) {
  const std::string prefix = root_namespace ? "" : "ns_";
  json::object table;
  if (type == "auth") {
    table["token/"] = mount(version, prefix + "token", true);
  } else {
    for (const auto* own : {"cubbyhole", "identity", "system"}) {
      const std::string path = std::string_view(own) == "system" ? "sys/" : fmt::format("{}/", own);
      table[path] = mount(version, prefix + own, true);
    }
  }
  for (const auto& entry : mounted) {
    const auto* written = entry.value().if_object();
    const auto* named = written == nullptr ? nullptr : written->if_contains("type");
    const std::string_view plugin =
        named != nullptr && named->is_string() ? std::string_view(named->get_string()) : "";
    json::object shown = mount(version, plugin, has_plugin(version, type, plugin));
    if (const auto* own = written == nullptr ? nullptr : written->if_contains("plugin_version")) {
      shown["plugin_version"] = shown["running_plugin_version"] = *own;
    }
    for (const auto& member : written == nullptr ? json::object() : *written) {
      shown.emplace(member.key(), member.value());
    }
    table[fmt::format("{}/", std::string_view(entry.key()))] = std::move(shown);
  }
  return table;
}

}  // namespace baokeeper::sim
