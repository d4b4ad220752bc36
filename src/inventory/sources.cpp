#include "sources.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/json.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <set>

namespace baokeeper::inventory {
namespace {

using json_members::array_at;
using json_members::flag_at;
using json_members::number_at;
using json_members::object_at;
using json_members::text_at;
using Shape = Source::Shape;

std::string digest_of(std::string_view text) {
  constexpr std::size_t kDigits = 16;
  return sha256_hex(text).substr(0, kDigits);
}

std::string member_of(const json::object& data, std::string_view name) {
  return std::string(text_at(data, {name}));
}

/// Of a list of names whose order means nothing.
std::string digest_of_set(const json::object& data, std::string_view name) {
  std::set<std::string> sorted;
  for (const auto& one : array_at(data, {name})) {
    sorted.insert(json::serialize(one));
  }
  std::string all;
  for (const std::string& one : sorted) {
    all += one;
  }
  return digest_of(all);
}

Facts policy_facts(const json::object& data) {
  Facts facts{{"text digest", digest_of(text_at(data, {"policy"}))}};
  if (!text_at(data, {"expiration"}).empty()) {
    facts[fact::kExpires] = "yes";
  }
  return facts;
}

Facts type_facts(const json::object& data) { return {{fact::kType, member_of(data, "type")}}; }

Facts entity_facts(const json::object& data) {
  return {{"name", member_of(data, "name")},
          {"digest of policies", digest_of_set(data, "policies")},
          {"state", flag_at(data, {"disabled"}) ? "disabled" : "enabled"}};
}

Facts group_facts(const json::object& data) {
  return {{"name", member_of(data, "name")},
          {"digest of policies", digest_of_set(data, "policies")},
          {"digest of member entities", digest_of_set(data, "member_entity_ids")},
          {"digest of member groups", digest_of_set(data, "member_group_ids")}};
}

/// The name of an AppRole's alias is its role ID, which may be all that a login takes. The salt
/// keeps equal names of different clusters apart.
Facts alias_facts(const json::object& data) {
  return {{"name digest", digest_of(member_of(data, "canonical_id") + member_of(data, "name"))},
          {"owner", member_of(data, "canonical_id")},
          {fact::kMount, member_of(data, "mount_path")}};
}

Facts oidc_facts(const json::object& data) { return {{"issuer", member_of(data, "issuer")}}; }

Facts oidc_key_facts(const json::object& data) {
  return {{fact::kAlgorithm, member_of(data, "algorithm")}};
}

Facts oidc_role_facts(const json::object& data) {
  return {{fact::kSigningKey, member_of(data, "key")}};
}

Facts secret_facts(const json::object& data) {
  return {{fact::kVersion, std::to_string(number_at(data, {"current_version"}))}};
}

Facts issuer_facts(const json::object& data) {
  return {{fact::kCertificate, digest_of(trimmed_view(text_at(data, {"certificate"})))},
          {"private key ID", member_of(data, "key_id")}};
}

Facts transit_facts(const json::object& data) {
  return {{fact::kType, member_of(data, "type")},
          {fact::kKeyVersion, std::to_string(number_at(data, {"latest_version"}))},
          {"oldest version that decrypts",
           std::to_string(number_at(data, {"min_decryption_version"}))}};
}

Facts ssh_facts(const json::object& data) {
  return {{fact::kPublicKey, digest_of(trimmed_view(text_at(data, {"public_key"})))}};
}

Facts static_role_facts(const json::object& data) {
  const std::string schedule = member_of(data, "rotation_schedule");
  const std::string period = json::serialize(json_members::at(data, {"rotation_period"}));
  return {{fact::kLastRotation, member_of(data, "last_vault_rotation")},
          {"rotation", schedule.empty() ? "every " + period + " s" : "on schedule " + schedule}};
}

struct MountSource {
  std::string_view type;  // "auth/" stands before that of an auth method
  Kind kind;
  std::string_view path;
  Facts (*facts)(const json::object&) = nullptr;
  std::string_view item_path{};
};

constexpr MountSource kMountSources[] = {
    {"pki", Kind::Issuers, "issuers", issuer_facts, "issuer/"},
    {"pki", Kind::Keys, "keys"},
    {"pki", Kind::Roles, "roles"},
    {"transit", Kind::Keys, "keys", transit_facts},
    {"totp", Kind::Keys, "keys"},
    {"ssh", Kind::Roles, "roles"},
    {"database", Kind::Connections, "config"},
    {"database", Kind::Roles, "roles"},
    {"database", Kind::StaticRoles, "static-roles", static_role_facts},
    {"kubernetes", Kind::Roles, "roles"},
    {"rabbitmq", Kind::Roles, "roles"},
    {"auth/token", Kind::Roles, "roles"},
    {"auth/approle", Kind::Roles, "role"},
    {"auth/jwt", Kind::Roles, "role"},
    {"auth/oidc", Kind::Roles, "role"},
    {"auth/kubernetes", Kind::Roles, "role"},
    {"auth/cert", Kind::Roles, "certs"},
    {"auth/userpass", Kind::Users, "users"},
    {"auth/radius", Kind::Users, "users"},
    {"auth/ldap", Kind::Users, "users"},
    {"auth/ldap", Kind::DirectoryGroups, "groups"},
    {"auth/kerberos", Kind::DirectoryGroups, "groups"},
};

void add_rights(std::vector<Right>& rights, const Source& source) {
  const auto add = [&](std::string path, std::string capability) {
    rights.push_back({std::move(path), {std::move(capability)}});
    if (source.sudo) {
      rights.back().capabilities.emplace_back("sudo");
    }
  };
  switch (source.shape) {
    case Shape::KeySet:
      return;  // everybody may read it
    case Shape::Map:
    case Shape::Single:
      return add(source.path, "read");
    case Shape::Table:
      return add(source.path + "/", "list");
    case Shape::List:
      add(source.path + "/", "list");
      if (source.facts != nullptr) {
        add((source.item_path.empty() ? source.path + "/" : source.item_path) + "*", "read");
      }
      return;
    case Shape::Tree:
    case Shape::Count:
      add(source.path + (source.kind == Kind::Tokens ? "" : "*"), "list");
      if (source.facts != nullptr) {
        rights.back().capabilities.emplace_back("read");
      }
  }
}

}  // namespace

std::vector<Source> sources_of_namespace(bool is_root) {
  std::vector<Source> sources{
      {Kind::Policies, Shape::List, "sys/policies/acl", policy_facts},
      {Kind::PasswordPolicies, Shape::List, "sys/policies/password"},
      {Kind::Entities, Shape::List, "identity/entity/id", entity_facts},
      {Kind::Groups, Shape::List, "identity/group/id", group_facts},
      {Kind::EntityAliases, Shape::Table, "identity/entity-alias/id", alias_facts},
      {Kind::GroupAliases, Shape::Table, "identity/group-alias/id", alias_facts},
      {Kind::OidcSettings, Shape::Single, "identity/oidc/config", oidc_facts},
      {Kind::OidcKeys, Shape::List, "identity/oidc/key", oidc_key_facts},
      {Kind::OidcKeyIds, Shape::KeySet, "identity/oidc/.well-known/keys"},
      {Kind::OidcRoles, Shape::List, "identity/oidc/role", oidc_role_facts},
      {Kind::OidcClients, Shape::List, "identity/oidc/client"},
      {Kind::Tokens, Shape::Count, "auth/token/accessors/", nullptr, {}, true},
  };
  if (is_root) {
    sources.push_back({Kind::AuditDevices, Shape::Map, "sys/audit", type_facts, {}, true});
    sources.push_back({Kind::Quotas, Shape::List, "sys/quotas/rate-limit"});
  }
  return sources;
}

std::vector<Source> sources_of(const Mount& mount) {
  const std::string type = (mount.is_auth() ? "auth/" : "") + mount.type;
  std::vector<Source> sources;
  if (type == "kv" || type == "generic") {
    sources.push_back({Kind::Secrets,
                       Shape::Tree,
                       mount.path + (mount.versioned ? "metadata/" : ""),
                       mount.versioned ? secret_facts : nullptr});
  } else if (type == "ssh") {
    sources.push_back({Kind::SshAuthority, Shape::Single, mount.path + "config/ca", ssh_facts});
  } else if (type == "ldap" || type == "openldap") {
    sources.push_back(
        {Kind::StaticRoles, Shape::Tree, mount.path + "static-role/", static_role_facts});
    sources.push_back({Kind::Roles, Shape::Tree, mount.path + "role/"});
  }
  for (const MountSource& row : kMountSources) {
    if (row.type == type) {
      sources.push_back({row.kind,
                         Shape::List,
                         mount.path + std::string(row.path),
                         row.facts,
                         row.item_path.empty() ? "" : mount.path + std::string(row.item_path)});
    }
  }
  return sources;
}

std::optional<Source> source_of_leases(const Mount& mount) {
  constexpr std::string_view kWithout[] = {
      "system", "identity", "cubbyhole", "agent_registry", "kv", "transit", "totp"};
  if (std::ranges::count(kWithout, mount.type) > 0) {
    return std::nullopt;
  }
  return Source{Kind::Leases, Shape::Count, "sys/leases/lookup/" + mount.path, nullptr, {}, true};
}

std::vector<Mount> mounts_in(const Reply& table, std::string_view prefix) {
  std::vector<Mount> mounts;
  for (const auto& row : table.data()) {
    const json::object& data = object_at(table.data(), {row.key()});
    const std::string type = member_of(data, "type");
    Mount mount{std::string(prefix) + std::string(row.key()),
                type.substr(type.starts_with("ns_") ? 3 : 0),
                member_of(data, "uuid"),
                member_of(data, "accessor"),
                text_at(data, {"options", "version"}) == "2"};
    const std::string version = member_of(data, "plugin_version");
    if (!text_at(data, {"running_sha256"}).empty() ||
        (!version.empty() && version.find("+builtin") == std::string::npos)) {
      mount.external_version = version;
    }
    mounts.push_back(std::move(mount));
  }
  std::ranges::sort(mounts, {}, &Mount::path);
  return mounts;
}

std::vector<Right> rights_to_take(const std::vector<Mount>& mounts) {
  std::vector<Right> rights{{"sys/mounts", {"read"}},
                            {"sys/auth", {"read"}},
                            {"sys/namespaces/", {"list"}},
                            {"sys/leases/lookup/*", {"list", "sudo"}}};
  for (const Source& source : sources_of_namespace(true)) {
    add_rights(rights, source);
  }
  for (const Mount& mount : mounts) {
    for (const Source& source : sources_of(mount)) {
      add_rights(rights, source);
    }
  }
  return rights;
}

}  // namespace baokeeper::inventory
