#include "baokeeper/inventory/inventory.hpp"

#include "baokeeper/base/json.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::inventory {
namespace {

constexpr std::int64_t kInventoryFormat = 1;

constexpr KindWords kKindWords[] = {
    {Kind::Cluster, "cluster", "cluster", "clusters"},
    {Kind::Namespaces, "namespaces", "namespace", "namespaces"},
    {Kind::Engines, "secretsEngines", "secrets engine", "secrets engines"},
    {Kind::AuthMethods, "authMethods", "auth method", "auth methods"},
    {Kind::Policies, "policies", "policy", "policies"},
    {Kind::PasswordPolicies, "passwordPolicies", "password policy", "password policies"},
    {Kind::AuditDevices, "auditDevices", "audit device", "audit devices"},
    {Kind::Quotas, "quotas", "rate limit quota", "rate limit quotas"},
    {Kind::Entities, "entities", "entity", "entities"},
    {Kind::Groups, "groups", "group", "groups"},
    {Kind::EntityAliases, "entityAliases", "entity alias", "entity aliases"},
    {Kind::GroupAliases, "groupAliases", "group alias", "group aliases"},
    {Kind::OidcSettings, "oidcSettings", "OIDC configuration", "OIDC configurations"},
    {Kind::OidcKeys, "oidcKeys", "OIDC key", "OIDC keys"},
    {Kind::OidcKeyIds, "oidcKeyIds", "OIDC key ID", "OIDC key IDs"},
    {Kind::OidcRoles, "oidcRoles", "OIDC role", "OIDC roles"},
    {Kind::OidcClients, "oidcClients", "OIDC client", "OIDC clients"},
    {Kind::Secrets, "secrets", "secret", "secrets"},
    {Kind::Issuers, "issuers", "PKI issuer", "PKI issuers"},
    {Kind::Keys, "keys", "key", "keys"},
    {Kind::SshAuthority, "sshAuthority", "SSH CA", "SSH CAs"},
    {Kind::Roles, "roles", "role", "roles"},
    {Kind::Users, "users", "user", "users"},
    {Kind::DirectoryGroups, "directoryGroups", "directory group", "directory groups"},
    {Kind::Connections, "connections", "database connection", "database connections"},
    {Kind::StaticRoles, "staticRoles", "static role", "static roles"},
    {Kind::Tokens, "tokens", "token", "tokens"},
    {Kind::Leases, "leases", "lease", "leases"},
};
static_assert(std::size(kKindWords) == static_cast<std::size_t>(Kind::Leases) + 1);

json::object part_as_json(const Part& part) {
  json::object object;
  object["kind"] = words_of(part.kind).name;
  object["place"] = part.place;
  if (!part.unknown.empty()) {
    object["unknown"] = part.unknown;
    return object;
  }
  object[part.counted_all ? "count" : "atLeast"] = part.count;
  for (const auto& [name, facts] : part.items) {
    json::object& item = json_members::make_at(object, {"items", name});
    for (const auto& [what, value] : facts) {
      item[what] = value;
    }
  }
  if (part.below) {
    object["below"] = *part.below;
  }
  if (part.detailed) {
    object["detailed"] = *part.detailed;
  }
  return object;
}

std::optional<Part> part_of_json(const json::object& object) {
  using namespace json_members;
  const auto* words = std::ranges::find(kKindWords, text_at(object, {"kind"}), &KindWords::name);
  if (words == std::end(kKindWords)) {
    return std::nullopt;
  }
  Part part{words->kind, std::string(text_at(object, {"place"}))};
  part.unknown = text_at(object, {"unknown"});
  part.counted_all = !object.contains("atLeast");
  part.count = number_at(object, {part.counted_all ? "count" : "atLeast"});
  for (const auto& item : object_at(object, {"items"})) {
    const auto* given = item.value().if_object();
    if (given == nullptr) {
      return std::nullopt;
    }
    Facts& facts = part.items[item.key()];
    for (const auto& one : *given) {
      facts[one.key()] = text_at(*given, {one.key()});
    }
  }
  if (object.contains("below")) {
    part.below = text_at(object, {"below"});
  }
  if (object.contains("detailed")) {
    part.detailed = number_at(object, {"detailed"});
  }
  return part;
}

}  // namespace

std::span<const KindWords> kinds() { return kKindWords; }

const KindWords& words_of(Kind kind) { return kKindWords[static_cast<std::size_t>(kind)]; }

const Part* Inventory::find(Kind kind, std::string_view place) const {
  const auto found = std::ranges::find_if(
      parts, [&](const Part& part) { return part.kind == kind && part.place == place; });
  return found == parts.end() ? nullptr : &*found;
}

json::object to_json(const Inventory& inventory) {
  json::object object;
  object["format"] = kInventoryFormat;
  object["version"] = inventory.version;
  json::array& parts = object["parts"].emplace_array();
  for (const Part& part : inventory.parts) {
    parts.push_back(part_as_json(part));
  }
  return object;
}

Result<Inventory> parse_inventory(const json::object& object) {
  const Error malformed =
      make_error(ErrorKind::Malformed, "The inventory is missing, or was made by another release.");
  Inventory inventory{std::string(json_members::text_at(object, {"version"})), {}};
  for (const auto& given : json_members::array_at(object, {"parts"})) {
    auto part = given.is_object() ? part_of_json(given.get_object()) : std::nullopt;
    if (!part) {
      return malformed;
    }
    inventory.parts.push_back(std::move(*part));
  }
  // An empty one would compare as if nothing were lost.
  if (json_members::number_at(object, {"format"}) != kInventoryFormat || inventory.parts.empty()) {
    return malformed;
  }
  return inventory;
}

}  // namespace baokeeper::inventory
