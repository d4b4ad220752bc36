#include "sim/bao/engines.hpp"

#include "sim/bao/made/makers.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/json.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;
using json_members::number_at;
using json_members::object_at;
using json_members::text_at;

enum class Habit {
  Merges,
  Replaces,
  KeepsFirst,  // a second write changes nothing
  Counts,      // each write makes one more, and nothing can be read
  AsStored,    // only its schema is known here
};

struct Engine {
  std::string_view type;
  std::string_view path;  // below the mount; "*" at the end is any rest
  /// With blanks between them. A sign in front says list (@), duration (%) or never shown (!).
  std::string_view fields;
  Habit habit;
};

constexpr Engine kEngines[] = {
    {"userpass", "users/*", "!password @token_policies %token_ttl", Habit::Merges},
    {"jwt",
     "role/*",
     "role_type user_claim bound_subject @bound_audiences @token_policies %token_ttl",
     Habit::AsStored},
    {"jwt", "config", "@jwt_validation_pubkeys bound_issuer default_role", Habit::AsStored},
    {"kubernetes",
     "config",
     "kubernetes_host kubernetes_ca_cert token_reviewer_jwt",
     Habit::AsStored},
    {"pki", "roles/*", "@allowed_domains %max_ttl", Habit::Replaces},
    {"pki", "root/generate/*", "common_name %ttl", Habit::Counts},
    {"pki", "root/sign-intermediate", "common_name %ttl", Habit::Counts},
    {"pki", "intermediate/generate/*", "common_name key_name", Habit::Counts},
    {"approle", "role/*", "@token_policies %token_ttl", Habit::Merges},
    {"system", "quotas/rate-limit/*", "rate %block_interval", Habit::Replaces},
    {"transit", "keys/*", "type", Habit::KeepsFirst},
    {"database", "config/*", "plugin_name @allowed_roles !verify_connection", Habit::Merges},
    {"database", "roles/*", "db_name %default_ttl", Habit::Merges},
    {"database", "rotate-root/*", "", Habit::Counts},
    {"system",
     "mounts/any/tune",
     "description default_lease_ttl max_lease_ttl listing_visibility",
     Habit::AsStored},
};

struct Route {
  std::string mount;
  json::object entry;
  std::string_view rest;
  const Engine* engine = nullptr;
};

Route route_of(const Storage& storage, Index applied, std::string_view path) {
  const auto end = path.find('/', path.starts_with("auth/") ? std::string_view("auth/").size() : 0);
  if (end == std::string_view::npos) {
    return {};
  }
  Route route{std::string(path.substr(0, end)), {}, path.substr(end + 1)};
  route.entry =
      route.mount == "sys"
          ? json::object{{"type", "system"}}
          : listed_mount(storage,
                         applied,
                         (path.starts_with("auth/") ? "sys/" : "sys/mounts/") + route.mount);
  for (const Engine& engine : kEngines) {
    const bool fits = engine.path.ends_with('*')
                          ? route.rest.starts_with(engine.path.substr(0, engine.path.size() - 1))
                          : route.rest == engine.path;
    route.engine = fits && engine.type == text_at(route.entry, {"type"}) ? &engine : route.engine;
  }
  return route;
}

MountCall call_of(const Storage& storage, Index applied, const Route& route) {
  return {storage, applied, text_at(route.entry, {"type"}), route.mount, route.rest};
}

/// Sign and name of each field.
std::vector<std::pair<char, std::string>> fields_of(const Engine& engine) {
  std::vector<std::pair<char, std::string>> fields;
  std::istringstream names{std::string(engine.fields)};
  for (std::string name; names >> name;) {
    const bool is_signed = std::string_view("@%!").find(name.front()) != std::string_view::npos;
    fields.emplace_back(is_signed ? name.front() : ' ', name.substr(is_signed ? 1 : 0));
  }
  return fields;
}

json::value in_seconds(const json::value& given) {
  const auto duration =
      parse_duration(given.is_string() ? std::string_view(given.get_string()) : "");
  return duration ? json::value(std::chrono::duration_cast<std::chrono::seconds>(*duration).count())
                  : given;
}

json::value as_list(const json::value& given) {
  if (!given.is_string()) {
    return given;
  }
  json::array list;
  std::istringstream text{std::string(given.get_string())};
  for (std::string word; std::getline(text, word, ',');) {
    list.emplace_back(word);
  }
  return list;
}

json::object stored_object(const Storage& storage, Index applied, std::string_view path) {
  const auto stored = storage.get(path, applied);
  return stored && stored->is_object() ? stored->get_object() : json::object();
}

LogicalWrite plan_rotation(const Storage& storage, Index applied, const Route& route) {
  std::string path =
      fmt::format("{}/config/{}", route.mount, route.rest.substr(route.rest.find('/') + 1));
  json::object config = stored_object(storage, applied, path);
  if (config.empty()) {
    return {.status = 500, .error = "failed to find entry for connection"};
  }
  json_members::make_at(config, {"connection_details"})["password"] = "rotated by OpenBao";
  return {.stored = std::move(config), .path = std::move(path)};
}

}  // namespace

std::optional<json::object> endpoint_schema(const Storage& storage,
                                            Index applied,
                                            std::string_view path) {
  const Route route = route_of(storage, applied, path);
  if (route.engine == nullptr) {
    return std::nullopt;
  }
  json::object document;
  json::object& methods = json_members::make_at(document, {"paths", route.engine->path});
  if (route.engine->habit != Habit::Counts) {
    methods["get"] = json::object();
  }
  json_members::make_at(methods,
                        {"post", "requestBody", "content", "application/json", "schema"})["$ref"] =
      "#/components/schemas/Request";
  for (const auto& [sign, name] : fields_of(*route.engine)) {
    json_members::make_at(document,
                          {"components", "schemas", "Request", "properties", name})["type"] =
        sign == '@'   ? "array"
        : sign == '%' ? "integer"
                      : "string";
  }
  return document;
}

std::optional<LogicalWrite> plan_engine_write(const Storage& storage,
                                              Index applied,
                                              std::string_view path,
                                              const json::object& data) {
  const Route route = route_of(storage, applied, path);
  if (auto made = plan_maker_write(call_of(storage, applied, route), data)) {
    return made;
  }
  json::object stored = stored_object(storage, applied, path);
  if (text_at(route.entry, {"options", "version"}) == "2" && route.rest.starts_with("data/")) {
    const json::object metadata{{"version", number_at(stored, {"metadata", "version"}) + 1}};
    return LogicalWrite{
        .stored = json::object{{"data", object_at(data, {"data"})}, {"metadata", metadata}}};
  }
  if (route.engine == nullptr || route.engine->habit == Habit::AsStored) {
    return std::nullopt;
  }
  const Engine& engine = *route.engine;
  if (route.rest.starts_with("rotate-root/")) {
    return plan_rotation(storage, applied, route);
  }
  if (engine.habit == Habit::Counts) {
    return LogicalWrite{.stored = json::object{{"made", number_at(stored, {"made"}) + 1}}};
  }
  if (engine.habit == Habit::KeepsFirst && !stored.empty()) {
    return LogicalWrite{.stored = std::move(stored)};
  }
  if (const auto password = text_at(data, {"password"}); password.starts_with("wrong")) {
    return LogicalWrite{
        .status = 400,
        .error = fmt::format("error verifying connection: cannot log in with {}", password)};
  }
  json::object rest = data;
  stored = engine.habit == Habit::Merges ? stored : json::object();
  for (const auto& [sign, name] : fields_of(engine)) {
    if (const auto* given = data.if_contains(name)) {
      stored[name] = sign == '@' ? as_list(*given) : sign == '%' ? in_seconds(*given) : *given;
      rest.erase(name);
    }
  }
  for (const auto& field : route.rest.starts_with("config/") ? rest : json::object()) {
    json_members::make_at(stored, {"connection_details"})[field.key()] = field.value();
  }
  return LogicalWrite{.stored = std::move(stored)};
}

std::optional<json::object> read_of_engine(const Storage& storage,
                                           Index applied,
                                           std::string_view path) {
  const Route route = route_of(storage, applied, path);
  return read_made(call_of(storage, applied, route));
}

json::value shown_value(const Storage& storage,
                        Index applied,
                        std::string_view path,
                        json::value stored) {
  const Route route = route_of(storage, applied, path);
  if (auto* object = stored.if_object(); object != nullptr && route.engine != nullptr) {
    for (const auto& [sign, name] : fields_of(*route.engine)) {
      if (sign == '!') {
        object->erase(name);
      }
    }
    if (object->contains("connection_details")) {
      json_members::make_at(*object, {"connection_details"}).erase("password");
    }
  }
  return stored;
}

bool can_be_deleted(const Storage& storage, Index applied, std::string_view path) {
  return route_of(storage, applied, path).rest != "config";
}

json::object tuned_mount(json::object mount, const json::object& request) {
  for (const auto& field : request) {
    const bool on_top = field.key() == "description" || field.key() == "options";
    (on_top ? mount : json_members::make_at(mount, {"config"}))[field.key()] = field.value();
  }
  return mount;
}

json::object listed_mount(const Storage& storage, Index applied, const std::string& record) {
  json::object mount = stored_object(storage, applied, record);
  if (mount.empty()) {
    return mount;
  }
  if (text_at(mount, {"type"}) == "kv-v2") {
    mount["type"] = "kv";
    json_members::make_at(mount, {"options"})["version"] = "2";
  }
  json::object& config = json_members::make_at(mount, {"config"});
  for (const std::string_view name : {"default_lease_ttl", "max_lease_ttl"}) {
    config[name] = config[name].is_null() || config[name] == "system" ? json::value(0)
                                                                      : in_seconds(config[name]);
  }
  const auto before =
      number_at(stored_object(storage, applied, "core/unmounted/" + record), {"times"});
  mount.emplace("uuid", fmt::format("{}-{}", record.substr(record.rfind('/') + 1), before + 1));
  return mount;
}

void unmount(Storage& storage, Index index, const std::string& record) {
  const std::string folder =
      record.substr(record.starts_with("sys/auth/") ? std::string_view("sys/").size()
                                                    : std::string_view("sys/mounts/").size()) +
      "/";
  for (const std::string& key : storage.list(folder, index)) {
    storage.put(folder + key, nullptr, index);
  }
  const std::string count = "core/unmounted/" + record;
  storage.put(
      count,
      json::object{{"times", number_at(stored_object(storage, index, count), {"times"}) + 1}},
      index);
  storage.put(record, nullptr, index);
}

}  // namespace baokeeper::sim
