#include "baokeeper/api/management/management.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace baokeeper::api {
namespace {

constexpr std::string_view kNamespacePlaceholder = "{namespace}";
constexpr std::string_view kEverything =
    R"("create", "read", "update", "patch", "delete", "list", "scan", "sudo")";

/// Beginnings of the paths that the server refuses to the login.
std::vector<std::string> denied_paths() {
  std::vector<std::string> paths = {"sys/policies/acl/openbao-operator",
                                    "sys/policy/openbao-operator",
                                    fmt::format("sys/mounts/{}/", kRecordsMount),
                                    "sys/generate-root",
                                    "sys/raw",
                                    "sys/rekey",
                                    "sys/remount",
                                    "sys/rotate/root",
                                    "sys/rotate/recovery",
                                    "sys/step-down",
                                    "sys/storage/",
                                    "auth/token/create"};
  for (const std::string_view mount : {std::string_view(kLoginMount), kSiteMountPrefix}) {
    for (const std::string_view below : {"auth/", "sys/auth/", "sys/mounts/auth/"}) {
      paths.push_back(fmt::format("{}{}", below, mount));
    }
  }
  return paths;
}

std::string policy_rule(std::string_view path, std::string_view capabilities) {
  return fmt::format("path \"{}\" {{ capabilities = [{}] }}\n", path, capabilities);
}

std::string text_or(std::string_view given, std::string_view otherwise) {
  return std::string(given.empty() ? otherwise : given);
}

}  // namespace

Management management(const Cluster& cluster) {
  const auto* enabled = at(cluster.spec, schema::kSpec.management.enabled).if_bool();
  if (enabled == nullptr) {
    return Management::Absent;
  }
  return *enabled ? Management::On : Management::Off;
}

std::optional<std::string> AccessRules::prefix_of(std::string_view ns) const {
  const auto place = prefix.find(kNamespacePlaceholder);
  if (place == std::string::npos || !prefix.ends_with('/')) {
    return std::nullopt;
  }
  std::string folder = std::string(prefix).replace(place, kNamespacePlaceholder.size(), ns);
  if (!is_plain_path(folder.substr(0, folder.size() - 1), "_.-") ||
      ("/" + folder).find("/.") != std::string::npos) {
    return std::nullopt;
  }
  return folder;
}

std::optional<AccessRules> access_rules(const Cluster& cluster) {
  const auto& fields = schema::kSpec.management.access;
  if (!at(cluster.spec, fields).is_object()) {
    return std::nullopt;
  }
  AccessRules rules;
  for (const auto& name : array_at(cluster.spec, fields.namespaces)) {
    if (name.is_string()) {
      rules.namespaces.emplace_back(name.get_string());
    }
  }
  if (const auto* selector = at(cluster.spec, fields.namespaceSelector).if_object()) {
    rules.selector = *selector;
  }
  rules.prefix = text_or(text_at(cluster.spec, fields.prefix), "secret/{namespace}/");
  rules.audience = text_or(text_at(cluster.spec, fields.audience), "openbao");
  rules.external_secrets_namespace =
      text_or(text_at(cluster.spec, fields.externalSecretsNamespace), "external-secrets");
  return rules;
}

ManagementLogin management_login(const Cluster& cluster, std::string_view operator_mount) {
  const std::string mount = fmt::format("{}-configuration", operator_mount);
  return {
      mount,
      "openbao-operator-" + (operator_mount == kLoginMount ? "configuration" : mount),
      fmt::format("urn:baokeeper:configuration:{}:{}", cluster.key.namespace_, cluster.key.name)};
}

std::string management_policy(const ManagementLogin& login) {
  std::string text = policy_rule("*", kEverything);
  for (const std::string& path : denied_paths()) {
    text += policy_rule(path + "*", R"("deny")");
  }
  text += policy_rule("sys/seal", R"("deny")");
  text += policy_rule(fmt::format("sys/mounts/{}", kRecordsMount), R"("create", "update")");
  // It passes new signing keys on, and it can give itself up.
  text += policy_rule(fmt::format("auth/{}/config", login.mount), R"("read", "update")");
  for (const std::string_view mount :
       {std::string_view(login.mount), std::string_view(kDiscoveryMount)}) {
    text += policy_rule(fmt::format("auth/{}/role/{}", mount, kManagementRole), R"("delete")");
  }
  return text;
}

bool reserved_for_operator(std::string_view path) {
  // OpenBao turns the names of policies into lower case.
  const std::string whole = lower(path) + "/";
  std::vector<std::string> reserved = denied_paths();
  reserved.emplace_back("sys/seal/");
  reserved.push_back(fmt::format("{}/", kRecordsMount));
  reserved.push_back(fmt::format("{}/", kRecordsKeyMount));
  reserved.push_back(fmt::format("sys/mounts/{}/", kRecordsKeyMount));
  reserved.push_back(fmt::format("sys/policies/acl/{}", kAccessPolicyPrefix));
  reserved.push_back(fmt::format("sys/policy/{}", kAccessPolicyPrefix));
  for (const std::string_view below : {"auth/", "sys/auth/", "sys/mounts/auth/"}) {
    reserved.push_back(fmt::format("{}{}/", below, kAccessMount));
  }
  return std::ranges::any_of(reserved,
                             [&whole](const auto& one) { return whole.starts_with(one); });
}

bool is_plain_path(std::string_view path, std::string_view signs) {
  const auto is_plain = [signs](char c) {
    return (lower(c) >= 'a' && lower(c) <= 'z') || (c >= '0' && c <= '9') || c == '/' ||
           signs.find(c) != std::string_view::npos;
  };
  const std::string whole = fmt::format("/{}/", path);
  return std::ranges::all_of(whole, is_plain) && whole.find("//") == std::string::npos &&
         whole.find("/./") == std::string::npos && whole.find("/../") == std::string::npos;
}

bool is_declarable_path(std::string_view path) {
  // OpenBao trims Unicode's spaces from some names, which could make a reserved name of them.
  constexpr std::array<std::string_view, 22> kRefused{
      "//",     "/./",    "/../",   "/ ",     " /",     "\u0085", "\u00a0", "\u1680",
      "\u2000", "\u2001", "\u2002", "\u2003", "\u2004", "\u2005", "\u2006", "\u2007",
      "\u2008", "\u2009", "\u200a", "\u202f", "\u205f", "\u3000"};
  const std::string whole = fmt::format("/{}/", path);
  const auto has = [&whole](std::string_view part) {
    return whole.find(part) != std::string::npos;
  };
  const auto is_control = [](unsigned char c) { return c < ' ' || c == '\x7f'; };
  return std::ranges::none_of(whole, is_control) && std::ranges::none_of(kRefused, has) &&
         !has("\u2028") && !has("\u2029") && whole.find_first_of("?#%\\*") == std::string::npos;
}

bool includes_path(std::string_view granted, std::string_view path) {
  return granted.ends_with('*') ? path.starts_with(granted.substr(0, granted.size() - 1))
                                : path == granted;
}

bool manifest_waits(const Reason& reason) {
  return reason == "ClusterBusy" || reason == "DeletionWaits";
}

bool manifest_is_turned_away(const Reason& reason) {
  return reason == "NamespaceNotAllowed" || reason == "ManagementOff";
}

std::string access_role(const ObjectKey& access) { return access.namespace_ + "." + access.name; }

std::string access_map_name(std::string_view access) { return fmt::format("{}-openbao", access); }

}  // namespace baokeeper::api
