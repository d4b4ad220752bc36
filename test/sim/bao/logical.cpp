#include "sim/bao/logical.hpp"

#include "sim/bao/engines.hpp"
#include "sim/bao/hcl.hpp"
#include "sim/bao/jwt.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;

// A JWT may be this late or early: OpenBao's default leeway is small.
constexpr std::int64_t kLeewaySeconds = 60;
constexpr std::int64_t kDefaultLeaseSeconds = 2'764'800;

LogicalWrite refuse(int status, std::string error) {
  return {.status = status, .error = std::move(error)};
}

std::string text(const json::object& from, std::string_view name) {
  const auto* value = from.if_contains(name);
  return value && value->is_string() ? std::string(value->get_string()) : std::string();
}

// A list, a comma-separated string, or nothing.
json::array words(const json::object& from, std::string_view name) {
  const auto* value = from.if_contains(name);
  if (value && value->is_array()) {
    return value->get_array();
  }
  json::array found;
  std::string rest = text(from, name);
  while (!rest.empty()) {
    const auto comma = std::min(rest.find(','), rest.size());
    found.emplace_back(rest.substr(0, comma));
    rest.erase(0, comma + 1);
  }
  return found;
}

std::int64_t seconds_of(const json::object& from, std::string_view name) {
  const auto* value = from.if_contains(name);
  if (value && value->is_int64()) {
    return value->get_int64();
  }
  const auto parsed = parse_duration(text(from, name));
  return parsed.ok() ? std::chrono::duration_cast<std::chrono::seconds>(*parsed).count() : 0;
}

LogicalWrite plan_autopilot(const Storage& storage, Index applied, const json::object& data) {
  auto merged = autopilot_configuration(storage, applied);
  for (auto& member : merged) {
    const auto* wanted = data.if_contains(member.key());
    if (!wanted) {
      continue;
    }
    const bool duration = member.value().is_string();
    if (!duration) {
      member.value() = *wanted;
      continue;
    }
    if (wanted->is_int64()) {
      member.value() = format_duration(std::chrono::seconds(wanted->get_int64()));
      continue;
    }
    const auto parsed = parse_duration(text(data, member.key()));
    if (!parsed.ok()) {
      return refuse(400, fmt::format("Field validation failed: {}", std::string(member.key())));
    }
    if (parsed->count() > 0) {  // "0s" is ignored
      member.value() = format_duration(*parsed);
    }
  }
  const json::value quorum = merged.at("min_quorum");
  const json::value cleanup = merged.at("cleanup_dead_servers");
  const auto minimum = quorum.is_int64()    ? quorum.get_int64()
                       : quorum.is_string() ? std::atoll(quorum.get_string().c_str())
                                            : 0;
  merged["min_quorum"] = minimum;
  if (cleanup.is_bool() && cleanup.get_bool()) {
    if (minimum < 3) {
      return refuse(400,
                    "min_quorum must be set when cleanup_dead_servers is set and it should at "
                    "least be 3");
    }
  }
  if (seconds_of(merged, "dead_server_last_contact_threshold") < 60) {
    return refuse(400, "dead_server_last_contact_threshold should not be set to less than 1m");
  }
  return {.status = 204, .error = {}, .stored = std::move(merged)};
}

LogicalWrite plan_auth(const Storage& storage,
                       Index applied,
                       std::string_view path,
                       const json::object& data) {
  const auto mount = path.substr(5, path.find('/', 5) - 5);
  const auto entry = storage.get(fmt::format("sys/auth/{}", mount), applied);
  if (!entry) {
    return refuse(404, fmt::format("no handler for route \"{}\"", path));
  }
  if (entry->is_object() && entry->get_object().contains("tainted")) {  // its removal has begun
    return refuse(404,
                  fmt::format("no handler for route \"{}\" on namespace \"\". route entry or "
                              "namespace is tainted.",
                              path));
  }
  if (path.ends_with("/config") && data.contains("token_reviewer_jwt")) {
    json::object shown = data;  // the server never gives the token back
    shown.erase("token_reviewer_jwt");
    shown["token_reviewer_jwt_set"] = true;
    return {.status = 204, .error = {}, .stored = std::move(shown)};
  }
  const bool bound = data.contains("bound_audiences") || data.contains("bound_subject") ||
                     data.contains("bound_claims") || data.contains("bound_service_account_names");
  if (path.find("/role/") != std::string_view::npos && !bound) {
    return refuse(400, "must have at least one bound constraint when creating/updating a role");
  }
  if (const auto role = storage.get(path, applied);
      role && role->is_object() && path.find("/role/") != std::string_view::npos) {
    json::object merged = role->get_object();  // a role keeps what a write does not name
    for (const auto& member : data) {
      merged[member.key()] = member.value();
    }
    return {.status = 204, .error = {}, .stored = std::move(merged)};
  }
  return {.status = 204, .error = {}, .stored = data};
}

/// A story makes a token by writing what a lookup shows to auth/token/accessors/ACCESSOR.
LogicalWrite plan_accessor_request(const Storage& storage,
                                   Index applied,
                                   std::string_view path,
                                   const json::object& data) {
  std::string entry = "auth/token/accessors/" + text(data, "accessor");
  if (path.ends_with("/revoke-accessor")) {
    return {.path = std::move(entry)};
  }
  const auto token = storage.get(entry, applied);
  return token && token->is_object() ? LogicalWrite{.answer = token->get_object()}
                                     : refuse(400, "invalid accessor");
}

/// As OpenBao matches policy paths: "+" is one segment, "*" at the end any rest.
bool path_fits(std::string_view pattern, std::string_view path) {
  while (!pattern.empty()) {
    if (pattern == "*") {
      return true;
    }
    const bool segment = pattern.starts_with("+/") && !path.empty();
    const auto taken = segment ? path.find('/') : 0;
    if (segment && taken != std::string_view::npos) {
      pattern.remove_prefix(2);
      path.remove_prefix(taken + 1);
    } else if (!path.empty() && pattern.front() == path.front()) {
      pattern.remove_prefix(1);
      path.remove_prefix(1);
    } else {
      return false;
    }
  }
  return path.empty();
}

bool audience_fits(const json::object& claims, const json::array& bound) {
  const auto* audience = claims.if_contains("aud");
  if (bound.empty()) {
    return !audience;
  }
  return std::ranges::any_of(bound, [&](const json::value& wanted) {
    return audience &&
           (*audience == wanted ||
            (audience->is_array() && std::ranges::count(audience->get_array(), wanted) > 0));
  });
}

}  // namespace

json::object autopilot_configuration(const Storage& storage, Index applied) {
  json::object defaults{{"cleanup_dead_servers", false},
                        {"dead_server_last_contact_threshold", "24h0m0s"},
                        {"last_contact_threshold", "10s"},
                        {"max_trailing_logs", 1000},
                        {"min_quorum", 0},
                        {"server_stabilization_time", "10s"}};
  const auto stored = storage.get(kAutopilotConfiguration, applied);
  return stored && stored->is_object() ? stored->get_object() : defaults;
}

LogicalWrite plan_write(const Storage& storage,
                        Index applied,
                        std::string_view path,
                        const json::object& data) {
  if (path == kAutopilotConfiguration) {
    return plan_autopilot(storage, applied, data);
  }
  if (path == "auth/token/lookup-accessor" || path == "auth/token/revoke-accessor") {
    return plan_accessor_request(storage, applied, path, data);
  }
  if (auto planned = plan_engine_write(storage, applied, path, data)) {
    return std::move(*planned);
  }
  if (path.starts_with("auth/")) {
    return plan_auth(storage, applied, path, data);
  }
  if (path.starts_with("sys/auth/") && storage.get(path, applied)) {
    return refuse(400, fmt::format("path is already in use at {}/", path.substr(9)));
  }
  if (path.starts_with("sys/mounts/") && storage.get(path, applied)) {
    return refuse(400, fmt::format("path is already in use at {}/", path.substr(11)));
  }
  if (path.starts_with("sys/policies/acl/") && !parse_hcl(text(data, "policy")).ok()) {
    return refuse(400, "failed to parse policy");
  }
  if (path.empty()) {
    return refuse(404, "no handler for route \"\"");
  }
  return {.status = 204, .error = {}, .stored = data};
}

LogicalWrite plan_login(const Storage& storage,
                        Index applied,
                        std::string_view mount,
                        std::string_view role_name,
                        std::string_view jwt,
                        const std::vector<std::string>& discovered,
                        async::WallTime now) {
  if (!storage.get(fmt::format("sys/auth/{}", mount), applied)) {
    return refuse(403, "permission denied");
  }
  if (role_name.empty()) {
    return refuse(400, "missing role");
  }
  const auto stored = storage.get(fmt::format("auth/{}/role/{}", mount, role_name), applied);
  if (!stored || !stored->is_object()) {
    return refuse(400, fmt::format("role \"{}\" could not be found", role_name));
  }
  const auto& role = stored->get_object();
  const auto claims = jwt_claims(jwt);
  if (!claims) {
    return refuse(400, "error validating token: compact JWS format must have three parts");
  }
  const auto stored_config = storage.get(fmt::format("auth/{}/config", mount), applied);
  const auto config =
      stored_config && stored_config->is_object() ? stored_config->get_object() : json::object();
  std::vector<std::string> keys =
      config.contains("provider_config") ? discovered : std::vector<std::string>();
  for (const auto& key : words(config, "jwt_validation_pubkeys")) {
    keys.emplace_back(key.as_string());
  }
  if (!jwt_signed_by(jwt, keys)) {
    return refuse(
        400, "error validating token: no known key successfully validated the token signature");
  }
  const auto unix =
      std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count();
  const auto* expires = claims->if_contains("exp");
  if (expires && expires->is_number() &&
      expires->to_number<std::int64_t>() + kLeewaySeconds < unix) {
    return refuse(400,
                  "error validating token: invalid expiration time (exp) claim: token is expired");
  }
  const auto issuer = text(config, "bound_issuer");
  if (!issuer.empty() && text(*claims, "iss") != issuer) {
    return refuse(400, "error validating token: invalid issuer (iss) claim");
  }
  if (!audience_fits(*claims, words(role, "bound_audiences"))) {
    return refuse(400, "error validating token: invalid audience (aud) claim");
  }
  const auto subject = text(role, "bound_subject");
  if (!subject.empty() && text(*claims, "sub") != subject) {
    return refuse(400, "error validating token: invalid subject (sub) claim");
  }
  auto policies = words(role, role.contains("token_policies") ? "token_policies" : "policies");
  policies.emplace_back("default");
  const auto lease = std::max(seconds_of(role, "token_ttl"), seconds_of(role, "ttl"));
  return {.status = 200,
          .error = {},
          .stored = json::object{{"policies", std::move(policies)},
                                 {"batch", text(role, "token_type") == "batch"},
                                 {"lease", lease > 0 ? lease : kDefaultLeaseSeconds}}};
}

bool allows(const Storage& storage,
            Index applied,
            const json::array& policies,
            std::string_view path,
            std::string_view capability,
            bool sudo) {
  bool may = false;
  bool may_sudo = false;
  std::size_t best = 0;  // only the most specific patterns count
  for (const auto& name : policies) {
    if (name == json::value("root")) {
      return true;
    }
    if (name == json::value("default") && path == "auth/token/lookup-self") {
      return true;
    }
    const auto stored = storage.get(
        fmt::format("sys/policies/acl/{}", std::string_view(name.as_string())), applied);
    const auto parsed =
        parse_hcl(stored && stored->is_object() ? text(stored->get_object(), "policy") : "");
    if (!parsed.ok()) {
      continue;
    }
    for (const auto& block : parsed->blocks) {
      const std::string pattern = block.labels.empty() ? "" : block.labels.front();
      if (block.type != "path" || !path_fits(pattern, path)) {
        continue;
      }
      const std::size_t exactness = std::min(pattern.find_first_of("+*"), path.size() + 1);
      if (exactness < best) {
        continue;
      }
      if (std::exchange(best, exactness) < exactness) {
        may = may_sudo = false;
      }
      for (const auto& granted : words(block.body.attributes, "capabilities")) {
        may = may || granted == json::value(capability);
        may_sudo = may_sudo || granted == json::value("sudo");
      }
    }
  }
  return may && (may_sudo || !sudo);
}

}  // namespace baokeeper::sim
