#include "items.hpp"

#include "secret_fields.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <ranges>

namespace baokeeper::plugin::exported {
namespace {

using kube::json::value;

bool is_zero(const value& given) {
  return given.is_null() || (given.is_bool() && !given.get_bool()) ||
         (given.is_number() && given.to_number<double>() == 0) ||
         (given.is_string() && (given.get_string().empty() || given.get_string() == "0s")) ||
         (given.is_array() && given.get_array().empty()) ||
         (given.is_object() && given.get_object().empty());
}

Object by_name(const Object& fields) {
  return kube::parse_or_null(kube::canonical_text(fields)).as_object();
}

/// Whether the field says nothing that a request without it would not say.
bool is_unset(std::string_view name,
              const value& given,
              const Object& described,
              const Object& unset) {
  if (given.is_null()) {
    return true;
  }
  if (const auto* known = unset.if_contains(name)) {
    return kube::same(*known, given);
  }
  return is_zero(given) && is_zero(kube::at(described, {"default"}));
}

/// Other deprecated fields, such as a Kubernetes issuer, have no successor and still count.
bool is_alias(std::string_view name, const Object& request_fields) {
  return kube::flag_at(request_fields, {name, "deprecated"}) &&
         (request_fields.contains("token_" + std::string(name)) || name == "bound_cidr_list");
}

std::string not_declared(std::string_view field, const value& given) {
  return "It also has " + std::string(field) + ": " + kube::json::serialize(given) +
         ", which this item does not declare.";
}

/// These are set elsewhere or under other names, so the operator could not compare them.
void mention(Item& item, const Object& answer, std::initializer_list<std::string_view> fields) {
  for (const auto field : fields) {
    if (const auto& given = kube::at(answer, {field}); !is_zero(given)) {
      item.comments.push_back(not_declared(field, given));
    }
  }
}

void ask_for_secrets(Item& item, const Endpoint& endpoint, const std::vector<std::string>& fields) {
  if (fields.empty()) {
    return;
  }
  item.comments.emplace_back(
      endpoint.type == "auth/userpass"
          ? "Its password is left out, and another cluster needs one. A user that exists keeps its "
            "password until the Secret or the revision changes:"
          : "Its secrets are left out. Before you change it or use it elsewhere, add those that it "
            "has:");
  item.comments.emplace_back("  dataFrom:");
  for (const auto& field : fields) {
    item.comments.push_back("    " + field + ": {secretKeyRef: {name: SECRET, key: " + field +
                            "}}");
  }
}

std::string kind_of_mount(const Object& listed, bool is_auth) {
  std::string_view type = kube::text_at(listed, {"type"});
  if (type == "ns_system" || type == "ns_identity" || type == "ns_cubbyhole" ||
      type == "ns_token") {
    type.remove_prefix(3);
  }
  if (is_auth) {
    return "auth/" + std::string(type == "oidc" ? "jwt" : type);
  }
  const bool versioned = type == "kv" && kube::text_at(listed, {"options", "version"}) == "2";
  return std::string(versioned ? "kv-v2" : type);
}

}  // namespace

bool is_declarable(std::string_view path) {
  return path.size() <= 256 && api::is_declarable_path(path);
}

Item undeclarable(std::string_view path) {
  return {{},
          {percent_encoded(path, "/@=+: ") +
           " is left out: a path has at most 256 bytes, no control characters, none of ? # % \\ *, "
           "and no space at the end of a name."},
          true};
}

bool is_own_policy(std::string_view name) {
  return name != "root" && name != "response-wrapping" &&
         !api::reserved_for_operator("sys/policies/acl/" + std::string(name));
}

std::optional<Item> policy_item(const std::string& name, const Object& answer) {
  // A copy of OpenBao's own text would keep it from following later versions of OpenBao.
  if (name == "default" && kube::number_at(answer, {"version"}) == 1) {
    return std::nullopt;
  }
  Item item;
  put_at(item.fields, schema::kDeclaredPolicy.name) = name;
  put_at(item.fields, schema::kDeclaredPolicy.rules) = kube::text_at(answer, {"policy"});
  Object settings;
  for (const std::string_view setting : {"allow_slashes_in_identity_templates",
                                         "allow_wildcards_in_identity_templates",
                                         "cas_required",
                                         "expiration"}) {
    if (const auto& given = kube::at(answer, {setting}); !is_zero(given)) {
      settings[setting] = given;
    }
  }
  if (!settings.empty()) {
    put_at(item.fields, schema::kDeclaredPolicy.config) = std::move(settings);
  }
  return item;
}

bool Mount::built_in() const {
  return kind == "system" || kind == "identity" || kind == "cubbyhole" || kind == "auth/token";
}

std::vector<Mount> mounts_in(const Object& engines, const Object& methods) {
  std::vector<Mount> mounts;
  for (const bool is_auth : {false, true}) {
    for (const auto& entry : is_auth ? methods : engines) {
      std::string name(entry.key());
      name.resize(name.size() - (name.ends_with('/') ? 1 : 0));
      if (entry.value().is_object() &&
          !api::reserved_for_operator((is_auth ? "sys/auth/" : "sys/mounts/") + name)) {
        const Object& listed = entry.value().get_object();
        mounts.push_back({(is_auth ? "auth/" : "") + name, kind_of_mount(listed, is_auth), listed});
      }
    }
  }
  std::ranges::sort(mounts, {}, &Mount::path);
  return mounts;
}

Item mount_item(const Mount& mount) {
  const auto& fields = schema::kDeclaredMount;
  Item item;
  const auto put = [&item](const schema::Field& field, const value& given) {
    if (!is_zero(given)) {
      put_at(item.fields, field) = given;
    }
  };
  if (const auto left = left_in_mount(mount.kind); !left.empty()) {
    item.comments.emplace_back(left);
  }
  const Object& shown = kube::object_at(mount.listed, {"config"});
  mention(item, shown, {"force_no_cache", "user_lockout_config"});
  Object tuned;
  for (const auto& setting : shown) {
    const auto name = setting.key();
    if (!is_zero(setting.value()) && name != "force_no_cache" && name != "user_lockout_config" &&
        !(name == "token_type" && setting.value() == "default-service")) {
      tuned[name] = setting.value();
    }
  }
  if (const auto pinned = kube::text_at(mount.listed, {"plugin_version"}); !pinned.empty()) {
    tuned["plugin_version"] = pinned;
  }
  put(fields.path, value(mount.path));
  put(fields.type, kube::at(mount.listed, {"type"}));
  put(fields.description, kube::at(mount.listed, {"description"}));
  put(fields.options, by_name(kube::object_at(mount.listed, {"options"})));
  put(fields.config, by_name(tuned));
  put(fields.sealWrap, kube::at(mount.listed, {"seal_wrap"}));
  put(fields.local, kube::at(mount.listed, {"local"}));
  return item;
}

Object request_fields(const Object& help) {
  for (const auto& path : kube::object_at(help, {"openapi", "paths"})) {
    if (!path.value().is_object()) {
      continue;
    }
    const auto reference =
        kube::text_at(path.value().get_object(),
                      {"post", "requestBody", "content", "application/json", "schema", "$ref"});
    if (!reference.empty()) {
      const auto name = reference.substr(reference.rfind('/') + 1);
      return kube::object_at(help, {"openapi", "components", "schemas", name, "properties"});
    }
  }
  return {};
}

std::optional<Item> write_item(const std::string& path,
                               const Endpoint& endpoint,
                               const Object& answer,
                               const Object& request_fields) {
  if (kube::flag_at(answer, {"imported_key"})) {
    return Item{{}, {path + " is left out: it was imported, and a write would make another key."}};
  }
  const value parsed = kube::parse_or_null(endpoint.unset);
  const Object unset = parsed.is_object() ? parsed.get_object() : Object();
  const Object& details = kube::object_at(answer, {"connection_details"});
  std::vector<std::string> secrets;
  if (!endpoint.secret.empty() &&
      (endpoint.secret_when.empty() || !is_zero(kube::at(answer, {endpoint.secret_when})) ||
       !is_zero(kube::at(details, {endpoint.secret_when})))) {
    for (const auto field : std::views::split(endpoint.secret, ' ')) {
      secrets.emplace_back(field.begin(), field.end());
    }
  }
  Object data;
  for (const auto& field : answer) {
    const std::string_view name = field.key();
    if ((!request_fields.empty() && !request_fields.contains(name)) ||
        is_alias(name, request_fields) ||
        is_unset(name, field.value(), kube::object_at(request_fields, {name}), unset)) {
      continue;
    }
    if (holds_secret(name, field.value())) {
      secrets.emplace_back(name);
    } else {
      data[name] = field.value();
    }
  }
  // A database shows what it was sent, so even a zero was somebody's choice.
  for (const auto& detail : details) {
    if (is_secret_detail(detail.key(), detail.value())) {
      secrets.emplace_back(detail.key());
    } else if (!detail.value().is_null()) {
      data[detail.key()] = detail.value();
    }
  }
  if (data.empty() && secrets.empty() && !endpoint.path.ends_with('/')) {
    return std::nullopt;
  }
  Item item;
  put_at(item.fields, schema::kDeclaredWrite.path) = path;
  if (!data.empty()) {
    put_at(item.fields, schema::kDeclaredWrite.data) = by_name(data);
  }
  mention(
      item, answer, {"min_encryption_version", "pushinfo", "root_credentials_rotate_statements"});
  if (kube::number_at(answer, {"min_decryption_version"}) > 1) {
    mention(item, answer, {"min_decryption_version"});
  }
  if (const auto issuer = kube::text_at(answer, {"issuer_ref"});
      std::ranges::count(issuer, '-') == 4) {
    item.comments.emplace_back(
        "Its issuer_ref is the ID of an issuer of this cluster. Elsewhere, write the issuer's "
        "name.");
  }
  std::ranges::sort(secrets);
  secrets.erase(std::unique(secrets.begin(), secrets.end()), secrets.end());
  ask_for_secrets(item, endpoint, secrets);
  return item;
}

}  // namespace baokeeper::plugin::exported
