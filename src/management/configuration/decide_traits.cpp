#include "decide_traits.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::management {
namespace {

constexpr std::string_view kRotateRoot = "/rotate-root";

bool fits_pattern(std::string_view pattern, std::string_view path) {
  for (; !pattern.empty() && pattern != "*"; pattern.remove_prefix(1)) {
    if (path.empty() || (pattern.front() != '+' && pattern.front() != path.front())) {
      return false;
    }
    path.remove_prefix(pattern.front() == '+' ? std::min(path.find('/'), path.size()) : 1);
  }
  return pattern.empty() == path.empty();
}

/// Paths of some types of mount, as is_at() takes them, and what holds there.
template <class Fact>
struct EngineRow {
  std::string_view types;
  std::string_view patterns;
  Fact fact;
};

template <class Fact, std::size_t Count>
Fact fact_of(const std::array<EngineRow<Fact>, Count>& rows,
             const Mount& mount,
             std::string_view path) {
  const auto* row = std::ranges::find_if(
      rows, [&](const auto& one) { return is_at(mount, path, one.types, one.patterns); });
  return row == rows.end() ? Fact() : row->fact;
}

constexpr auto kMakers = std::to_array<EngineRow<Makes>>({
    {"pki", "root/generate/+ root/rotate/+ issuers/generate/root/+", Makes::RootCa},
    {"pki", "intermediate/generate/+ issuers/generate/intermediate/+", Makes::IntermediateCa},
    {"approle", "role/+/secret-id", Makes::SecretId},
    {"approle", "role/+/custom-secret-id", Makes::CustomSecretId},
});

constexpr auto kAnswers = std::to_array<EngineRow<std::string_view>>({
    {"approle", "role/+/secret-id", "secret_id"},
    {"pki",
     "+/generate/exported root/rotate/exported issuers/generate/+/exported issue/+ "
     "issuer/+/issue/+ cel/issue/+",
     "private_key"},
    {"pki", "intermediate/generate/+ issuers/generate/intermediate/+", "csr"},
    {"pki",
     "sign/+ sign-verbatim sign-verbatim/+ root/sign-intermediate root/sign-self-issued "
     "issuer/+/sign/+ issuer/+/sign-intermediate issuer/+/sign-self-issued issuer/+/sign-verbatim "
     "issuer/+/sign-verbatim/+ cel/sign/+",
     "certificate"},
    {"pki", "acme/new-eab +/+/acme/new-eab issuer/+/roles/+/acme/new-eab", "key"},
    {"ssh", "issue/+", "private_key"},
    {"ssh", "sign/+", "signed_key"},
    {"ssh", "creds/+", "key"},
    {"totp", "keys/+", "url"},
    {"kubernetes", "creds/+", "service_account_token"},
    {"ldap openldap", "library/+/check-out", "password"},
    {"transit",
     "encrypt/* decrypt/* rewrap/* datakey/* derive-key/* sign/* hmac/* random random/* hash "
     "hash/* keys/+/csr",
     "*"},
    {"system", "tools/* wrapping/*", "*"},
    {"identity", "mfa/method/totp/generate mfa/method/totp/admin-generate", "url"},
});

constexpr auto kUnnamed = std::to_array<EngineRow<Unnamed>>({
    {"pki", "roles/+ issuer/+ key/+ cel/roles/+", Unnamed::AllReset},
    {"ssh", "roles/+ issuer/+", Unnamed::AllReset},
    {"rabbitmq", "roles/+ config/lease", Unnamed::AllReset},
    {"transit", "cache-config config/keys", Unnamed::AllReset},
    {"jwt oidc", "config", Unnamed::SomeReset},
    {"jwt oidc", "cel/role/+", Unnamed::AllReset},
    {"jwt oidc kubernetes", "role/+", Unnamed::SomeReset},
    {"kubernetes", "config", Unnamed::SomeReset},
    {"kerberos", "config", Unnamed::AllReset},
    {"kerberos ldap radius", "groups/* users/*", Unnamed::AllReset},
    {"identity", "mfa/method/+/*", Unnamed::AllReset},
    {"identity", "mfa/login-enforcement/+", Unnamed::SomeReset},
    {"system",
     "config/cors config/auditing/request-headers/+ quotas/config quotas/rate-limit/+ "
     "workflows/manage/*",
     Unnamed::AllReset},
});

constexpr auto kMoving = std::to_array<EngineRow<std::string_view>>({
    {"pki ssh", "config/issuers config/keys", "default"},  // it follows a new CA
    {"identity", "group/*", "member_entity_ids"},          // of an external group, at each login
});

/// For engines that are plugins, too. A role or a key may have any name.
bool sounds_like_generating(std::string_view rest) {
  const std::string whole = fmt::format("/{}/", rest);
  const bool names_one =
      rest.starts_with("role/") || rest.starts_with("roles/") || rest.starts_with("users/") ||
      rest.find("/name/") != std::string_view::npos || fits_pattern("keys/+", rest);
  return !names_one &&
         (whole.find("/generate/") != std::string::npos || whole.ends_with("/rotate/"));
}

/// Nothing says what the paths of another secrets engine hold, so each of them may hold a key.
constexpr std::string_view kKnownEngines =
    "transit totp ssh pki system identity database ldap openldap kubernetes rabbitmq aws azure gcp "
    "consul nomad";

std::string rotated_settings(const Mount& mount, std::string_view path) {
  if (mount.type() == "aws") {
    return mount.path + (mount.path.starts_with("auth/") ? "/config/client" : "/config/root");
  }
  return fmt::format(
      "{}/config{}", mount.path, path.substr(path.find(kRotateRoot) + kRotateRoot.size()));
}

/// Where the schema's default is refused, or is not what a new item has.
constexpr auto kCorrections = std::to_array<EngineRow<std::string_view>>({
    // What the SQL plugins share. A misspelt password would be stored, and shown to every reader.
    {"database",
     "config/+",
     R"({"connection_url": {}, "username": {}, "password": {}, "password_authentication": {"default": ""},
         "max_open_connections": {"default": 0}, "max_idle_connections": {"default": 0},
         "max_connection_lifetime": {"default": 0}, "username_template": {"default": ""},
         "disable_escaping": {"default": false}})"},
    {"database ldap openldap", "static-role/* static-roles/*", R"({"dn": {}, "username": {}})"},
    {"identity", "oidc/client/+", R"({"key": {}, "client_type": {}})"},
    {"identity", "mfa/method/*", R"({"username_format": {"default": ""}})"},
    {"identity system", "group* quotas/*", R"({"type": {}})"},
    {"token", "*", "{}"},
    {"jwt oidc", "config", R"({"namespace_in_state": {"default": true}})"},
    {"jwt oidc",
     "role/+",
     R"({"token_type": {"default": "default"}, "clock_skew_leeway": {"default": 0},
         "expiration_leeway": {"default": 0}, "not_before_leeway": {"default": 0}})"},
    {"pki",
     "config/*",
     R"({"ocsp_expiry": {"default": "12h"}, "eab_policy": {"default": "not-required"},
         "revoked_safety_buffer": {"default": "72h"}, "path": {}, "aia_path": {}})"},
    {"system",
     "rotate/*",
     R"({"max_operations": {"default": "3865470566"}, "enabled": {"default": true}})"},
    {"*", "*", R"({"token_type": {"default": "default"}, "local_secret_ids": {}, "role_id": {}})"},
});

}  // namespace

bool is_one_of(std::string_view text, std::string_view patterns) {
  for (std::size_t at = 0; at < patterns.size();) {
    const std::size_t end = std::min(patterns.find(' ', at), patterns.size());
    if (fits_pattern(patterns.substr(at, end - at), text)) {
      return true;
    }
    at = end + 1;
  }
  return false;
}

bool is_at(const Mount& mount,
           std::string_view path,
           std::string_view types,
           std::string_view patterns) {
  std::string_view type = mount.type();
  type.remove_prefix(type.starts_with("ns_") ? 3 : 0);  // the built-in mounts of a namespace
  return is_one_of(type, types) && is_one_of(path.substr(mount.path.size() + 1), patterns);
}

PathTraits traits_of(const Mount& mount, std::string_view path) {
  const std::string_view rest = path.substr(mount.path.size() + 1);
  const auto at = [&](std::string_view types, std::string_view patterns) {
    return is_at(mount, path, types, patterns);
  };
  PathTraits traits;
  if (mount.kv_version() != 0) {
    traits.kv_version =
        mount.kv_version() == 1 || rest.starts_with("data/") ? mount.kv_version() : 0;
    traits.secret = traits.kv_version == 2 ? rest.substr(rest.find('/')) : "";
    traits.holds_data = traits.kv_version != 0 || rest.starts_with("metadata/");
    return traits;
  }
  traits.rotates = rotates_password(path) ? rotated_settings(mount, path) : "";
  traits.makes = fact_of(kMakers, mount, path);
  traits.only_in_answer = fact_of(kAnswers, mount, path);
  const bool is_auth = mount.path.starts_with("auth/");
  if (is_auth && at("*", "login login/* cel/login")) {
    traits.makes = Makes::Token;
    traits.only_in_answer = "client_token";
  }
  traits.imports_ca = at("pki", "config/ca issuers/import/+ intermediate/set-signed");
  traits.moves_by_itself = fact_of(kMoving, mount, path);
  // An entity has its MFA keys, and shows none.
  traits.data_listed_at =
      at("identity", "entity/name/* entity/id/+") ? "identity/mfa/method/totp" : "";
  traits.unnamed = fact_of(kUnnamed, mount, path);
  traits.takes_key = at("ssh", "config/ca issuers/import issuers/import/+") || at("totp", "keys/+");
  traits.once = !traits.rotates.empty() || traits.takes_key || sounds_like_generating(rest) ||
                traits.makes != Makes::Other || !traits.only_in_answer.empty() ||
                at("transit", "keys/+/import");
  if (at("transit", "keys/+/config keys/+/import") || at("userpass", "users/+/policies")) {
    traits.shown_at = path.substr(0, path.rfind('/'));
  } else if (at("ssh", "issuers/import/+")) {
    traits.shown_at = fmt::format("{}/issuer{}", mount.path, path.substr(path.rfind('/')));
  } else if (at("system", "config/ui/headers/+")) {
    traits.shown_at = fmt::format("{}?multivalue=true", path);
  } else if (at("transit", "keys/+")) {
    traits.changed_at = fmt::format("{}/config", path);
    traits.makes_key = true;
  }
  if (at("approle", "role/+ role/+/+")) {
    const std::size_t name_at = mount.path.size() + std::string_view("/role/").size();
    traits.role_id_at = fmt::format("{}/role-id", path.substr(0, path.find('/', name_at)));
  }
  traits.takes_plugin_fields = at("database", "config/+");
  traits.corrected_fields = kube::parse_or_null(fact_of(kCorrections, mount, path)).as_object();
  if (traits.takes_plugin_fields || (at("ldap openldap", "config") && !is_auth)) {
    traits.passwords = Passwords::Rotated;
  } else if (at("aws azure gcp", "config config/root config/client")) {
    traits.passwords = Passwords::RotatedAndReplaced;
  } else if (at("userpass", "*") || at("ldap", "config")) {
    traits.passwords = Passwords::Kept;
  }
  // After a rotation, OpenBao is the only one who knows that password.
  const bool has_password =
      traits.passwords == Passwords::Rotated || traits.passwords == Passwords::RotatedAndReplaced ||
      (!is_auth && at("*", "static-role/* static-roles/* static-account/* library/+"));
  traits.holds_data = (!is_auth && !at(kKnownEngines, "*")) || has_password ||
                      at("transit totp", "keys/+") || !traits.data_listed_at.empty() ||
                      at("ssh", "config/ca issuer/+") || at("pki", "issuer/+ key/+");
  return traits;
}

bool ignores_case(const Mount& mount, std::string_view path) {
  return is_at(mount, path, "approle jwt oidc", "role/*") ||
         is_at(mount, path, "kubernetes", "role/+ roles/+") ||
         is_at(mount, path, "cert", "certs/+ crls/+") ||
         is_at(mount, path, "userpass ldap", "users/* groups/*") ||
         is_at(
             mount, path, "identity", "group/name/* entity/name/* group-alias/* entity-alias/*") ||
         is_at(mount, path, "system", "config/auditing/request-headers/+ config/ui/headers/+");
}

bool generates(const PathTraits& traits, const kube::Object& fields) {
  const bool brings_key =
      fields.contains("private_key") || fields.contains("key") || fields.contains("url");
  return traits.once && !(traits.takes_key && brings_key);
}

std::string whole_of(const Mount& mount, std::string_view path) {
  const bool is_part =
      (is_at(mount, path, "approle", "role/+/+") && !path.ends_with("secret-id")) ||
      is_at(mount, path, "userpass", "users/+/policies") ||
      is_at(mount, path, "transit", "keys/+/config");
  return std::string(is_part ? path.substr(0, path.rfind('/')) : "");
}

std::string_view without_token_prefix(std::string_view field) {
  constexpr std::string_view kPrefix = "token_";
  return field.substr(field.starts_with(kPrefix) ? kPrefix.size() : 0);
}

bool makes_another_each_time(const PathTraits& traits) {
  return traits.makes != Makes::Other || (!traits.only_in_answer.empty() && !traits.takes_key);
}

bool rotates_password(std::string_view path) {
  return fmt::format("{}/", path).find(fmt::format("{}/", kRotateRoot)) != std::string::npos;
}

bool means_no_value(const Error& error, const PathTraits& traits) {
  // Some engines answer 400 for what they lack, and the schema counts a list as a read.
  return error.kind == ErrorKind::NotFound || is_unsupported(error) ||
         (error.kind == ErrorKind::Invalid && traits.kv_version == 0);
}

bool is_password(std::string_view field) {
  return is_one_of(
      field, "password password_hash bindpass private_key secret_key client_secret credentials");
}

}  // namespace baokeeper::management
