// The ConfigMap from which a later run goes on. It lies beside the old servers and is named after
// them, so that the same command finds it when those no longer run. It has no secret.
#include "../openbao/reply.hpp"
#include "move.hpp"

namespace baokeeper::plugin::moving {
namespace {

constexpr std::string_view kRecordKey = "move.json";
constexpr std::string_view kRunAnnotation = "openbao.org/move-run";
constexpr int kRecordFormat = 1;

std::string string_at(const Object& object, std::string_view member) {
  return std::string(kube::text_at(object, {member}));
}

Object source_json(const chart::SecretSource& source) {
  return {{"secret", source.secret}, {"key", source.key}, {"place", source.place}};
}

chart::SecretSource source_from(const Object& object) {
  return {string_at(object, "secret"), string_at(object, "key"), string_at(object, "place")};
}

Object old_servers_json(const chart::OldServers& old) {
  return {{"vault", old.vault},
          {"version", old.version},
          {"storage", old.storage},
          {"storagePath", old.storage_path},
          {"shamir", old.shamir},
          {"namespace", old.namespace_},
          {"statefulSet", old.stateful_set},
          {"pods", json::value_from(old.pods)},
          {"addresses", json::value_from(old.addresses)},
          {"serverName", old.server_name},
          {"ca", source_json(old.ca)}};
}

chart::OldServers old_servers_from(const Object& object) {
  chart::OldServers old;
  old.vault = kube::flag_at(object, {"vault"});
  old.version = string_at(object, "version");
  old.storage = string_at(object, "storage");
  old.storage_path = string_at(object, "storagePath");
  old.shamir = kube::flag_at(object, {"shamir"});
  old.namespace_ = string_at(object, "namespace");
  old.stateful_set = string_at(object, "statefulSet");
  old.pods = strings_in(kube::array_at(object, {"pods"}));
  old.addresses = strings_in(kube::array_at(object, {"addresses"}));
  old.server_name = string_at(object, "serverName");
  old.ca = source_from(kube::object_at(object, {"ca"}));
  return old;
}

json::array needs_json(const std::vector<chart::SecretNeed>& needs) {
  json::array list;
  for (const chart::SecretNeed& need : needs) {
    Object keys;
    for (const auto& [key, source] : need.keys) {
      keys[key] = source_json(source);
    }
    list.push_back(Object{
        {"name", need.name}, {"purpose", need.purpose}, {"kind", need.kind}, {"keys", keys}});
  }
  return list;
}

std::vector<chart::SecretNeed> needs_from(const json::array& list) {
  std::vector<chart::SecretNeed> needs;
  for (const auto& item : list) {
    const Object& one = item.is_object() ? item.get_object() : Object();
    chart::SecretNeed& need = needs.emplace_back();
    need.name = string_at(one, "name");
    need.purpose = string_at(one, "purpose");
    need.kind = string_at(one, "kind");
    for (const auto& key : kube::object_at(one, {"keys"})) {
      need.keys.emplace_back(key.key(), source_from(kube::object_at(one, {"keys", key.key()})));
    }
  }
  return needs;
}

}  // namespace

std::string record_name(const Move& move) {
  return (move.release.empty() ? move.request.flag("name") : move.release) + "-move";
}

Result<Done> load(Move& move) {
  const auto map = read_object(move, {}, "configmap", record_name(move));
  RETURN_IF_ERROR(map);
  if (map->empty()) {
    return Done{};
  }
  const auto parsed = kube::parse_or_null(kube::text_at(*map, {"data", kRecordKey}));
  if (!parsed.is_object() || kube::number_at(parsed.get_object(), {"format"}) != kRecordFormat) {
    return stopped("The move keeps its progress in ConfigMap " + record_name(move) +
                   ", and one of that name has something else. If a later release of the plugin "
                   "wrote it, go on with that release. Otherwise rename it.");
  }
  const Object& record = parsed.get_object();
  move.old = old_servers_from(kube::object_at(record, {"old"}));
  move.manifest = kube::object_at(record, {"manifest"});
  move.secrets = needs_from(kube::array_at(record, {"secrets"}));
  move.progress = kube::object_at(record, {"progress"});
  move.ca = string_at(record, "ca");
  move.begun = true;
  return Done{};
}

Result<Done> claim(Move& move) {
  std::string run = move.world.token();
  const auto marked = kubectl_in(move,
                                 {},
                                 {"annotate",
                                  "configmap",
                                  record_name(move),
                                  "--overwrite",
                                  std::string(kRunAnnotation) + "=" + run},
                                 "write ConfigMap " + record_name(move));
  RETURN_IF_ERROR(marked);
  move.run = std::move(run);
  return Done{};
}

Result<Done> check_claim(Move& move) {
  if (move.run.empty()) {
    return Done{};
  }
  const auto map = read_object(move, {}, "configmap", record_name(move));
  RETURN_IF_ERROR(map);
  // Where somebody has deleted the record, the next save() brings it back.
  const auto other = kube::annotation_of(*map, kRunAnnotation);
  if (other.empty() || other == move.run) {
    return Done{};
  }
  return make_error(ErrorKind::AlreadyExists,
                    "Another run of this command has taken the move over, so this one ends.");
}

Result<Done> save(Move& move) {
  const Object record{{"format", kRecordFormat},
                      {"old", old_servers_json(move.old)},
                      {"manifest", move.manifest},
                      {"secrets", needs_json(move.secrets)},
                      {"progress", move.progress},
                      {"ca", move.ca}};
  Object map{{"apiVersion", "v1"}, {"kind", "ConfigMap"}};
  kube::make_at(map, {"metadata"})["name"] = record_name(move);
  kube::make_at(map, {"data"})[kRecordKey] = json::serialize(record);
  const auto applied = apply_object(move, map);
  move.begun = move.begun || applied.ok();
  return applied;
}

Result<Done> forget(Move& move) {
  const auto removed = remove_objects(move, {}, {"configmap/" + record_name(move)});
  move.begun = move.begun && !removed.ok();
  move.run = move.begun ? move.run : "";
  return removed;
}

}  // namespace baokeeper::plugin::moving
