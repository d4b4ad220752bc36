#include "decide_traits.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::management {
namespace {

constexpr std::string_view kRotateRoot = "/rotate-root";

/// Paths below the mounts of one type. As in a policy, + stands for one segment.
struct EnginePath {
  std::string_view type;
  std::string_view pattern;
};

bool is_one_of(std::string_view text, std::initializer_list<std::string_view> choices) {
  return std::ranges::find(choices, text) != choices.end();
}

bool fits_pattern(std::string_view pattern, std::string_view path) {
  const auto plus = pattern.find('+');
  if (plus == std::string_view::npos) {
    return path == pattern;
  }
  return path.starts_with(pattern.substr(0, plus)) &&
         path.substr(std::min(path.find('/', plus), path.size())) == pattern.substr(plus + 1);
}

/// For engines that are plugins, too. A role or a key may have any name.
bool sounds_like_generating(std::string_view rest) {
  const std::string whole = fmt::format("/{}/", rest);
  const bool names_one = rest.starts_with("role/") || rest.starts_with("roles/") ||
                         rest.starts_with("users/") || fits_pattern("keys/+", rest);
  return !names_one &&
         (whole.find("/generate/") != std::string::npos || whole.ends_with("/rotate/"));
}

/// Nothing says what the paths of another secrets engine hold, so each of them may hold a key.
bool is_known_engine(const Mount& mount) {
  const std::string_view type = mount.type();
  const bool has_keys = is_one_of(type, {"transit", "totp", "ssh", "pki"});
  const bool is_core = is_one_of(type, {"system", "ns_system", "identity", "ns_identity"});
  const bool makes_logins =
      is_one_of(type, {"database", "ldap", "openldap", "kubernetes", "rabbitmq"}) ||
      is_one_of(type, {"aws", "azure", "gcp", "consul", "nomad"});
  return has_keys || is_core || makes_logins || mount.path.starts_with("auth/");
}

std::string rotated_settings(const Mount& mount, std::string_view path) {
  if (mount.type() == "aws") {
    return mount.path + (mount.path.starts_with("auth/") ? "/config/client" : "/config/root");
  }
  return fmt::format(
      "{}/config{}", mount.path, path.substr(path.find(kRotateRoot) + kRotateRoot.size()));
}

kube::Object corrections_of(std::string_view type, bool takes_plugin_fields) {
  // Roles refuse the default that their schema gives for token_type.
  std::string_view text = R"({"token_type": {"default": "default"}, "local_secret_ids": {},
                              "ocsp_expiry": {"default": "12h"}})";
  if (takes_plugin_fields) {
    // What the SQL plugins share. A misspelt password would be stored, and shown to every reader.
    text = R"({"connection_url": {}, "username": {}, "password": {}, "password_authentication": {},
               "max_open_connections": {"default": 0}, "max_idle_connections": {"default": 0},
               "max_connection_lifetime": {"default": 0}, "username_template": {"default": ""},
               "disable_escaping": {"default": false}})";
  } else if (is_one_of(type, {"identity", "ns_identity"})) {
    text = R"({"type": {}})";
  } else if (is_one_of(type, {"token", "ns_token"})) {
    text = "{}";
  }
  return kube::parse_or_null(text).as_object();
}

}  // namespace

PathTraits traits_of(const Mount& mount, std::string_view path) {
  const std::string_view type = mount.type();
  const std::string_view rest = path.substr(mount.path.size() + 1);
  const auto is_at = [&](std::initializer_list<EnginePath> paths) {
    return std::ranges::any_of(paths, [&](const EnginePath& one) {
      return one.type == type && fits_pattern(one.pattern, rest);
    });
  };
  PathTraits traits;
  if (mount.kv_version() != 0) {
    traits.kv_version =
        mount.kv_version() == 1 || rest.starts_with("data/") ? mount.kv_version() : 0;
    if (traits.kv_version == 2) {
      traits.metadata_at = fmt::format("{}/metadata{}", mount.path, rest.substr(rest.find('/')));
    }
    // A deletion below data/ can be undone. One below metadata/ destroys every version.
    traits.holds_data = mount.kv_version() == 1 || rest.starts_with("metadata/");
    return traits;
  }
  traits.rotates = rotates_password(path) ? rotated_settings(mount, path) : "";
  traits.takes_key = is_at({{"ssh", "config/ca"},
                            {"ssh", "issuers/import"},
                            {"ssh", "issuers/import/+"},
                            {"totp", "keys/+"}});
  traits.once = !traits.rotates.empty() || traits.takes_key || sounds_like_generating(rest) ||
                is_at({{"pki", "root/rotate/+"}, {"transit", "keys/+/import"}});
  traits.holds_data = !is_known_engine(mount) || is_at({{"transit", "keys/+"},
                                                        {"totp", "keys/+"},
                                                        {"ssh", "config/ca"},
                                                        {"ssh", "issuer/+"},
                                                        {"pki", "issuer/+"},
                                                        {"pki", "key/+"}});
  if (is_at({{"pki", "root/generate/+"}})) {
    traits.shown_at = mount.path + "/issuers?list=true";
  } else if (is_at({{"transit", "keys/+/config"}, {"transit", "keys/+/import"}})) {
    traits.shown_at = path.substr(0, path.rfind('/'));
  }
  traits.takes_plugin_fields = is_at({{"database", "config/+"}});
  traits.corrected_fields = corrections_of(type, traits.takes_plugin_fields);
  if (traits.takes_plugin_fields || is_at({{"ldap", "config"}, {"openldap", "config"}})) {
    traits.passwords = Passwords::Rotated;
  } else if (is_one_of(type, {"aws", "azure", "gcp"}) &&
             is_one_of(rest, {"config", "config/root", "config/client"})) {
    traits.passwords = Passwords::RotatedAndReplaced;
  } else if (type == "userpass") {
    traits.passwords = Passwords::Kept;
  }
  return traits;
}

bool generates(const PathTraits& traits, const kube::Object& fields) {
  const bool brings_key =
      fields.contains("private_key") || fields.contains("key") || fields.contains("url");
  return traits.once && !(traits.takes_key && brings_key);
}

bool rotates_password(std::string_view path) {
  return fmt::format("{}/", path).find(fmt::format("{}/", kRotateRoot)) != std::string::npos;
}

bool means_no_value(const Error& error, const PathTraits& traits) {
  // Some engines answer 400 for what they lack, and the schema counts a list as a read.
  return error.kind == ErrorKind::NotFound || is_unsupported(error) ||
         (error.kind == ErrorKind::Invalid && traits.kv_version == 0);
}

bool is_unsupported(const Error& error) {
  constexpr int kMethodNotAllowed = 405;
  return error.http_status == kMethodNotAllowed;
}

bool is_password(std::string_view field) {
  return is_one_of(field,
                   {"password",
                    "password_hash",
                    "bindpass",
                    "private_key",
                    "secret_key",
                    "client_secret",
                    "credentials"});
}

bool is_ordered(std::string_view field) {
  return field.ends_with("_statements") || field == "manual_chain";
}

bool is_only_for_creation(std::string_view field) { return field == "local_secret_ids"; }

std::string_view shown_name(std::string_view field) {
  return field == "root_rotation_statements" ? "root_credentials_rotate_statements" : field;
}

}  // namespace baokeeper::management
