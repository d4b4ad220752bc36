// How OpenBao shows a field that it was sent: under which name, and in which form. The live story
// "fields" checks it for every field of the built-in engines. Pure.
#include "../decide_values.hpp"
#include "decide_write.hpp"
#include "names/names.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::management {
namespace {

using kube::json::value;
using NamePair = std::pair<std::string_view, std::string_view>;

/// Besides those that became token_NAME.
constexpr auto kOlderNames = std::to_array<NamePair>({
    {"bound_cidr_list", "secret_id_bound_cidrs"},
    {"entity_id", "canonical_id"},
    {"lease", "token_ttl"},
});

constexpr auto kShownNames = std::to_array<NamePair>({
    {"root_rotation_statements", "root_credentials_rotate_statements"},
    {"enable", "enabled"},
    {"method_name", "name"},
    {"push_info", "pushinfo"},
});

constexpr auto kFollowers = std::to_array<NamePair>({
    {"credential_config", "credential_type"},
    {"inheritable", "path"},
    {"key_bits", "key_type"},
    {"revoked_safety_buffer", "safety_buffer"},
    {"signature_bits", "key_type"},
});

/// What OpenBao shows for a field that it got as zero or empty.
constexpr std::string_view kChosenValues = R"({
  "algorithm_signer": ["default"], "alias_name_source": ["serviceaccount_uid"],
  "cn_validations": [["email", "hostname"]], "delta_rebuild_interval": ["15m"], "expiry": ["72h"],
  "interval": [1], "issuer_ref": ["default"], "key_bits": [256, 2048],
  "kubernetes_role_type": ["Role"], "max_validation_attempts": [5], "min_decryption_version": [1],
  "port": [22], "role_type": ["oidc"], "signature_bits": [256], "token_type": ["default"],
  "type": ["internal"], "usage": ["read-only"]})";

constexpr std::string_view kProviderPath = "identity/oidc/provider/";

constexpr std::string_view kOmittedWhenEmpty =
    "audience base_url bound_cidrs credential_config length password_policy poll_interval "
    "token_bound_cidrs token_num_uses";

/// OpenBao keeps these in lower case, or in a case of its own.
bool ignores_case_of(const WriteView& view, std::string_view field) {
  return field.ends_with("policies") || field.ends_with("policies_glob") ||
         kube::text_at(view.endpoint.fields, {field, "format"}) == "lowercase" ||
         is_one_of(field,
                   "allowed_entity_aliases allowed_kubernetes_namespaces default_role groups host "
                   "kubernetes_role_type revocation_signature_algorithm url userattr");
}

value words_in_one_case(const value& given) {
  kube::json::array words;
  for (const std::string& word : words_of(given)) {
    words.emplace_back(folded(word));
  }
  return words;
}

bool is_default_for_zero(const WriteView& view, std::string_view field, const value& shown) {
  static const kube::Object kChosen = kube::parse_or_null(kChosenValues).as_object();
  const bool is_own_name = field == "display_name" && shown.is_string() &&
                           folded(view.item.name).ends_with("/" + std::string(shown.get_string()));
  const bool is_random = field == "client_id" && view.item.name.starts_with("identity/oidc/role/");
  return is_own_name || is_random ||
         std::ranges::any_of(kube::array_at(kChosen, {field}),
                             [&shown](const value& one) { return means_same(one, shown); });
}

/// RabbitMQ's permissions are shown with an empty text for each that was not given.
value without_empty_texts(value whole) {
  for (std::vector<value*> open{&whole}; !open.empty();) {
    kube::Object* map = open.back()->if_object();
    open.pop_back();
    if (map == nullptr) {
      continue;
    }
    for (const std::string_view permission : {"configure", "read", "write"}) {
      if (kube::at(*map, {permission}) == "") {
        map->erase(permission);
      }
    }
    for (auto& field : *map) {
      open.push_back(&field.value());
    }
  }
  return whole;
}

/// Some durations have the type of a text in the schema, and only their names tell.
bool is_plain_text(const WriteView& view, std::string_view field) {
  const kube::Object& schema = kube::object_at(view.endpoint.fields, {field});
  return kube::text_at(schema, {"type"}) == "string" && !schema.contains("format") &&
         !is_one_of(
             field.substr(field.rfind('_') + 1),
             "after buffer duration expiry interval lease lifetime max period time timeout ttl");
}

/// A map may also be written as a list of maps, as a list of KEY=VALUE, or as a text with JSON.
value as_map(const value& given) {
  if (given.is_string() && kube::parse_or_null(given.get_string()).is_object()) {
    return kube::parse_or_null(given.get_string());
  }
  if (given.is_object() || is_zero(given)) {
    return given;
  }
  kube::Object map;
  for (const value& one : given.is_array() ? given.get_array() : kube::json::array{given}) {
    const std::string_view pair = one.is_string() ? std::string_view(one.get_string()) : "";
    if (one.is_object()) {
      map.insert(one.get_object().begin(), one.get_object().end());
    } else if (const auto equals = pair.find('='); equals != std::string_view::npos) {
      map[pair.substr(0, equals)] = pair.substr(equals + 1);
    } else {
      return given;
    }
  }
  return map;
}

bool is_same_map(std::string_view field, const value& wanted, const value& shown) {
  // OpenBao fills in the keys that this map leaves out.
  if (field == "credential_config" && wanted.is_object() && !is_zero(wanted)) {
    return shows_all(wanted.get_object(), shown.get_object());
  }
  if (field.starts_with("vhost")) {
    return kube::same(without_empty_texts(wanted), without_empty_texts(shown));
  }
  // A token's claim must have the very type of the bound one.
  return field == "bound_claims" ? kube::same(wanted, shown) : means_same(wanted, shown);
}

bool is_base64_of(const value& wanted, const value& shown) {
  const auto decoded =
      base64_decode(wanted.is_string() ? std::string_view(wanted.get_string()) : "");
  return decoded && !decoded->empty() && shown == value(*decoded);
}

/// Without the headers that OpenBao allows by itself.
value added_headers(const value& list) {
  kube::json::array names;
  for (const std::string& name : words_of(list)) {
    if (!is_one_of(lower(name),
                   "authorization content-type x-requested-with x-vault-aws-iam-server-id "
                   "x-vault-mfa x-vault-no-request-forwarding x-vault-policy-override "
                   "x-vault-token x-vault-wrap-format x-vault-wrap-ttl")) {
      names.emplace_back(name);
    }
  }
  return names;
}

}  // namespace

const kube::Object& secret_in(const WriteView& view, const kube::Object& live) {
  return view.traits.kv_version == 2 ? kube::object_at(live, {"data"}) : live;
}

std::string newest_name(const WriteView& view, std::string_view field) {
  const auto* older = std::ranges::find(kOlderNames, field, &NamePair::first);
  std::string newer =
      older == kOlderNames.end() ? fmt::format("token_{}", field) : std::string(older->second);
  return view.endpoint.fields.contains(newer) ? newer : std::string(field);
}

bool names_field(const WriteView& view, const kube::Object& fields, std::string_view field) {
  const std::string newest = newest_name(view, field);
  return std::ranges::any_of(
      fields, [&](const auto& one) { return newest_name(view, one.key()) == newest; });
}

const value* value_in(const WriteView& view, const kube::Object& live, std::string_view field) {
  if (view.traits.kv_version != 0) {
    return &kube::at(secret_in(view, live), {field});
  }
  // The newer name is the one that counts. OpenBao shows the older one only while it was used last.
  const value* shown = live.if_contains(newest_name(view, field));
  shown = shown != nullptr ? shown : live.if_contains(field);
  if (view.item.name.starts_with("sys/config/auditing/request-headers/") && live.size() == 1) {
    return kube::object_at(live, {live.begin()->key()}).if_contains(field);
  }
  if (const auto* other = std::ranges::find(kShownNames, field, &NamePair::first);
      shown == nullptr && other != kShownNames.end()) {
    shown = live.if_contains(other->second);
  }
  return shown != nullptr || is_password(field)
             ? shown
             : kube::object_at(live, {"connection_details"}).if_contains(field);
}

const value* shown_value(const WriteView& view, std::string_view field) {
  static const value kOmitted;
  if (!view.live) {
    return nullptr;
  }
  const value* shown = value_in(view, *view.live, field);
  const bool is_empty = view.record.seen.contains(std::string(field)) ||
                        is_one_of(field, kOmittedWhenEmpty) ||
                        kube::at(*view.live, {fmt::format("{}_set", field)}) == false;
  return shown == nullptr && is_empty ? &kOmitted : shown;
}

value as_written(const WriteView& view, std::string_view field, const value& shown) {
  if (field == "issuer" && view.item.name.starts_with(kProviderPath) && shown.is_string()) {
    const std::string_view url = shown.get_string();
    return kube::json::string(url.substr(0, url.rfind("/v1/")));
  }
  if (field == "allowed_headers") {
    return added_headers(shown);
  }
  // These are shown as a map or a list, and taken only as a text.
  if (kube::text_at(view.endpoint.fields, {field, "type"}) == "string" && shown.is_structured()) {
    return kube::json::string(shown.is_object() ? kube::json::serialize(shown)
                                                : fmt::to_string(fmt::join(words_of(shown), ",")));
  }
  return shown;
}

bool agrees(const WriteView& view,
            std::string_view field,
            const value& wanted,
            const value& shown) {
  if (view.traits.kv_version != 0) {
    return kube::same(wanted, shown);
  }
  if (is_zero(wanted) && is_default_for_zero(view, field, shown)) {
    return true;
  }
  if (is_zero(wanted) && is_zero(shown) && shown != "0" && shown != "false") {
    return true;
  }
  if (shown.is_object()) {
    return is_same_map(field, as_map(wanted), shown);
  }
  if ((field.ends_with("_statements") || field == "manual_chain") && wanted.is_array()) {
    return words_of(wanted) == words_of(shown);  // OpenBao sorts many of the other lists
  }
  if (view.item.name.starts_with("sys/quotas/") && wanted.is_string() &&
      shown == value(std::string(wanted.get_string()) + "/")) {
    return true;  // the path of a mount gets a slash
  }
  if (field == "allowed_headers") {
    return means_same(words_in_one_case(added_headers(wanted)),
                      words_in_one_case(added_headers(shown)));
  }
  if (is_one_of(field, "policy template") && is_base64_of(wanted, shown)) {
    return true;
  }
  if (field == "usage") {  // every issuer can be read
    const auto all = [](const value& usage) {
      return kube::json::string(fmt::format("{},read-only", fmt::join(words_of(usage), ",")));
    };
    return meaning_of(all(wanted)) == meaning_of(all(shown));
  }
  if (field == "issuer" && view.item.name.starts_with(kProviderPath)) {
    return is_zero(wanted) || wanted == as_written(view, field, shown);
  }
  const auto is_number = [](const value& text) {
    return text.get_string().find_first_not_of("0123456789") == std::string::npos;
  };
  if (is_plain_text(view, field) && wanted.is_string() && shown.is_string() &&
      is_number(wanted) != is_number(shown)) {
    return false;  // "60" is not "1m" there
  }
  return means_same(wanted, shown) ||
         (ignores_case_of(view, field) && !wanted.is_object() &&
          means_same(words_in_one_case(wanted), words_in_one_case(shown)));
}

void use_names_of_request(WriteView& view) {
  for (const auto& [taken, shown] : kShownNames) {
    if (view.fields.contains(shown) && !view.endpoint.fields.contains(shown) &&
        view.endpoint.fields.contains(taken) && !view.endpoint.open) {
      view.fields.emplace(taken, value(view.fields.at(shown)));
      view.fields.erase(shown);
    }
  }
}

bool is_request_only(std::string_view field) {
  return is_one_of(field,
                   "cas metadata_cas skip_import_rotation skip_jwks_validation verify_connection");
}

bool may_be_secret(std::string_view field) {
  return is_password(field) || field.ends_with("secret") || field.ends_with("_jwt") ||
         field.ends_with("_key") || field.ends_with("_token") || field.starts_with("pem_") ||
         is_one_of(field, "key token secret_id keytab client_tls_cert settings_file_base64");
}

bool is_only_for_creation(std::string_view field) { return field == "local_secret_ids"; }

std::string_view leading_field(std::string_view field) {
  const auto* found = std::ranges::find(kFollowers, field, &NamePair::first);
  return found == kFollowers.end() ? std::string_view() : found->second;
}

}  // namespace baokeeper::management
