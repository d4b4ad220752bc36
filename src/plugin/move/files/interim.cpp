#include "interim.hpp"

#include "../join/old_release.hpp"
#include "raft_config.hpp"
#include "scripts.hpp"

#include "baokeeper/api/restore_from/move_outage.hpp"
#include "baokeeper/base/base64.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving::files {
namespace {

constexpr const char* kInterimLabel = "openbao.org/interim";
constexpr const char* kNewVolume = "baokeeper-data";
constexpr const char* kSignalVolume = "baokeeper-signal";

Error unfit(std::string words) { return make_error(ErrorKind::Invalid, std::move(words)); }

/// The objects of a list in `owner`, to be changed in place.
std::vector<Object*> items_of(Object& owner, std::string_view list) {
  std::vector<Object*> items;
  if (auto* found = owner.if_contains(list); found != nullptr && found->is_array()) {
    for (json::value& item : found->get_array()) {
      if (item.is_object()) {
        items.push_back(&item.get_object());
      }
    }
  }
  return items;
}

void add_item(Object& owner, std::string_view list, Object item) {
  json::value& items = owner[list];
  (items.is_array() ? items.get_array() : items.emplace_array()).emplace_back(std::move(item));
}

template <class Predicate>
void keep_named(Object& owner, std::string_view list, Predicate keeps) {
  json::array kept;
  for (Object* item : items_of(owner, list)) {
    if (keeps(kube::text_at(*item, {"name"}))) {
      kept.emplace_back(*item);
    }
  }
  owner[list] = std::move(kept);
}

Object* named(Object& owner, std::string_view list, std::string_view name) {
  for (Object* item : items_of(owner, list)) {
    if (kube::text_at(*item, {"name"}) == name) {
      return item;
    }
  }
  return nullptr;
}

/// The spec of the old pod, with the claims that its StatefulSet gives it.
Object old_pod_spec(const Release& release) {
  Object set = kube::object_at(release.stateful_set, {"spec"});
  Object spec = kube::object_at(set, {"template", "spec"});
  if (joining::is_gated(spec)) {
    spec.erase("schedulingGates");
  }
  for (const Object* claim : items_of(set, "volumeClaimTemplates")) {
    const std::string name(kube::text_at(*claim, {"metadata", "name"}));
    keep_named(spec, "volumes", [&](std::string_view other) { return other != name; });
    Object volume{{"name", name}};
    kube::make_at(volume, {"persistentVolumeClaim"})["claimName"] =
        name + "-" + release.old.stateful_set + "-0";
    add_item(spec, "volumes", std::move(volume));
  }
  return spec;
}

std::string server_in(Object& pod_spec) {
  return named(pod_spec, "containers", "openbao") != nullptr ? "openbao" : "vault";
}

std::pair<std::string, std::string> config_of(const Object& volume) {
  if (volume.contains("configMap")) {
    return {"ConfigMap", std::string(kube::text_at(volume, {"configMap", "name"}))};
  }
  return {"Secret", std::string(kube::text_at(volume, {"secret", "secretName"}))};
}

/// A copy of the ConfigMap or Secret that has the storage block, with Raft. `spec` mounts it then.
Object replace_config(const Release& release,
                      const Interim& interim,
                      const std::string& raft_path,
                      Object& spec) {
  for (const Object& config : release.configs) {
    const std::string kind(kube::text_at(config, {"kind"}));
    Object data = kube::object_at(config, {"data"});
    bool found = false;
    for (auto& file : data) {
      const std::string given(kube::text_at(data, {file.key()}));
      const auto text = kind == "Secret" ? base64_decode(given) : Result<std::string>(given);
      const bool may_be_config = file.key().ends_with(".hcl") || file.key().ends_with(".json");
      if (const auto changed = text && may_be_config
                                   ? with_raft(*text, raft_path, interim.pod, release.old.vault)
                                   : std::nullopt) {
        file.value() = kind == "Secret" ? base64_encode(*changed) : *changed;
        found = true;
      }
    }
    if (!found) {
      continue;
    }
    for (Object* volume : items_of(spec, "volumes")) {
      if (config_of(*volume) == std::pair(kind, kube::key_of(config).name)) {
        (kind == "Secret" ? kube::make_at(*volume, {"secret"})["secretName"]
                          : kube::make_at(*volume, {"configMap"})["name"]) = interim.name;
      }
    }
    return {{"apiVersion", "v1"}, {"kind", kind}, {"data", std::move(data)}};
  }
  return {};
}

/// Every container gets the new volume where it had the data. True where the old one is still
/// mounted for something else, under another subPath.
bool replace_data(const DataPlace& place, const std::string& claim, Object& spec) {
  const auto old_name = kube::text_at(place.mount, {"name"});
  bool still_used = false;
  for (const char* list : {"initContainers", "containers"}) {
    for (Object* container : items_of(spec, list)) {
      for (Object* mount : items_of(*container, "volumeMounts")) {
        if (kube::text_at(*mount, {"name"}) != old_name) {
          continue;
        }
        if (kube::text_at(*mount, {"subPath"}) == kube::text_at(place.mount, {"subPath"})) {
          (*mount)["name"] = kNewVolume;
          mount->erase("subPath");
        } else {
          still_used = true;
        }
      }
    }
  }
  keep_named(
      spec, "volumes", [&](std::string_view name) { return still_used || name != old_name; });
  add_item(spec,
           "volumes",
           {{"name", kNewVolume}, {"persistentVolumeClaim", Object{{"claimName", claim}}}});
  return still_used;
}

void adapt_server(const Release& release,
                  const std::string& cluster_address,
                  const std::string& start_file,
                  Object& server) {
  json::array command{"/bin/sh", "-c", waiting_script(""), start_file};
  for (const auto& part : kube::array_at(server, {"command"})) {
    command.push_back(part);
  }
  server["command"] = std::move(command);
  keep_named(server, "env", [](std::string_view name) {
    return !name.ends_with("_CLUSTER_ADDR") && !name.ends_with("_RAFT_NODE_ID") &&
           !name.ends_with("_RAFT_PATH");
  });
  add_item(server,
           "env",
           {{"name", release.old.vault ? "VAULT_CLUSTER_ADDR" : "BAO_CLUSTER_ADDR"},
            {"value", cluster_address}});
  // These would end or hold up a container that only waits.
  for (const char* member : {"livenessProbe", "startupProbe", "lifecycle"}) {
    server.erase(member);
  }
  kube::make_at(server, {"lifecycle", "preStop", "exec"})["command"] =
      json::array{"/bin/sh", "-c", stop_script(release)};
  if (server.contains("readinessProbe")) {
    kube::make_at(server, {"readinessProbe"})["periodSeconds"] = 2;
  }
  server["terminationMessagePolicy"] = "FallbackToLogsOnError";
}

/// Those of the old pod's labels by which its StatefulSet or a Service selects it.
Object selected_labels(const Release& release, const Object& labels) {
  Object selected = kube::object_at(release.stateful_set, {"spec", "selector", "matchLabels"});
  for (const Object& service : release.services) {
    const Object& selector = kube::object_at(service, {"spec", "selector"});
    if (kube::contains(labels, selector)) {
      for (const auto& label : selector) {
        selected[label.key()] = label.value();
      }
    }
  }
  return selected;
}

Object stateful_set_of(const Release& release, const Interim& interim, Object spec) {
  Object set{{"apiVersion", "apps/v1"}, {"kind", "StatefulSet"}};
  Object& wish = kube::make_at(set, {"spec"});
  wish["replicas"] = 1;
  wish["serviceName"] = kube::text_at(release.stateful_set, {"spec", "serviceName"});
  wish["podManagementPolicy"] = "Parallel";
  kube::make_at(wish, {"updateStrategy"})["type"] = "OnDelete";
  kube::make_at(wish, {"selector", "matchLabels"})[kInterimLabel] = interim.name;
  for (const char* part : {"labels", "annotations"}) {
    kube::make_at(wish, {"template", "metadata"})[part] =
        kube::object_at(release.stateful_set, {"spec", "template", "metadata", part});
  }
  kube::make_at(wish, {"template", "metadata", "labels"})[kInterimLabel] = interim.name;
  kube::make_at(wish, {"template"})["spec"] = std::move(spec);
  return set;
}

/// The kubelet writes the file again when the annotation changes.
Object signal_volume() {
  Object item{{"path", "copy"}};
  kube::make_at(item, {"fieldRef"})["fieldPath"] =
      "metadata.annotations['" + std::string(api::outage::kCopyAnnotation) + "']";
  Object source;
  add_item(kube::make_at(source, {"downwardAPI"}), "items", std::move(item));
  Object volume{{"name", kSignalVolume}};
  add_item(kube::make_at(volume, {"projected"}), "sources", std::move(source));
  return volume;
}

/// The old volume is read-only here, so Kubernetes does not change the owners of its files either.
Object waiting_set(const Release& release,
                   const Interim& interim,
                   DataPlace place,
                   bool has_old_volume) {
  Object set = interim.serving;
  for (const auto& label : interim.labels) {
    kube::make_at(set, {"spec", "template", "metadata", "labels"}).erase(label.key());
  }
  Object& spec = kube::make_at(set, {"spec", "template", "spec"});
  if (place.volume.contains("persistentVolumeClaim")) {
    kube::make_at(place.volume, {"persistentVolumeClaim"})["readOnly"] = true;
  }
  if (!has_old_volume) {
    add_item(spec, "volumes", place.volume);
  }
  place.mount["mountPath"] = kOldPath;
  place.mount["readOnly"] = true;
  Object& server = *named(spec, "containers", interim.container);
  add_item(server, "volumeMounts", place.mount);
  add_item(server,
           "volumeMounts",
           {{"name", kSignalVolume}, {"mountPath", kSignalPath}, {"readOnly", true}});
  add_item(spec, "volumes", signal_volume());
  server["command"].as_array()[2] = waiting_script(interim.migrate);
  keep_on_node(spec, kube::text_at(release.pod, {"spec", "nodeName"}));
  return set;
}

Object claim_of(const Release& release, const Object& manifest) {
  Object claim{{"apiVersion", "v1"}, {"kind", "PersistentVolumeClaim"}};
  Object& spec = kube::make_at(claim, {"spec"});
  spec["accessModes"] = json::array(1, "ReadWriteOnce");
  const auto old_size = kube::text_at(release.claim, {"spec", "resources", "requests", "storage"});
  kube::make_at(spec, {"resources", "requests"})["storage"] =
      old_size.empty() ? kube::text_at(manifest, {"spec", "storage", "size"}) : old_size;
  // The class of an existing claim may be one that provisions nothing.
  if (const auto name = kube::text_at(manifest, {"spec", "storage", "storageClassName"});
      !name.empty()) {
    spec["storageClassName"] = name;
  }
  return claim;
}

bool can_share(const Release& release) {
  const auto& modes = kube::array_at(release.claim, {"spec", "accessModes"});
  return std::ranges::count(modes, json::value("ReadWriteOncePod")) == 0 &&
         !kube::flag_at(release.stateful_set, {"spec", "template", "spec", "hostNetwork"});
}

}  // namespace

DataPlace data_place(Object pod_spec, std::string_view path) {
  Object* server = named(pod_spec, "containers", server_in(pod_spec));
  DataPlace place;
  if (server == nullptr) {
    return place;
  }
  for (const Object* mount : items_of(*server, "volumeMounts")) {
    const auto root = kube::text_at(*mount, {"mountPath"});
    const Object* volume = named(pod_spec, "volumes", kube::text_at(*mount, {"name"}));
    if (volume != nullptr && as_directory(path).starts_with(as_directory(root)) &&
        root.size() > kube::text_at(place.mount, {"mountPath"}).size()) {
      place = {*mount, *volume};
    }
  }
  return place;
}

void keep_on_node(Object& pod_spec, std::string_view node) {
  if (node.empty()) {
    return;
  }
  Object term;
  add_item(term,
           "matchFields",
           {{"key", "metadata.name"},
            {"operator", "In"},
            {"values", json::array(1, json::value(node))}});
  Object required;
  add_item(required, "nodeSelectorTerms", std::move(term));
  kube::make_at(pod_spec, {"affinity"})["nodeAffinity"] =
      Object{{"requiredDuringSchedulingIgnoredDuringExecution", std::move(required)}};
}

std::string server_container(const Release& release) {
  Object spec = kube::object_at(release.stateful_set, {"spec", "template", "spec"});
  return server_in(spec);
}

std::vector<std::pair<std::string, std::string>> mounted_configs(const Release& release) {
  Object spec = old_pod_spec(release);
  std::vector<std::pair<std::string, std::string>> configs;
  Object* server = named(spec, "containers", server_container(release));
  for (const Object* volume : items_of(spec, "volumes")) {
    if (server != nullptr && !config_of(*volume).second.empty() &&
        named(*server, "volumeMounts", kube::text_at(*volume, {"name"})) != nullptr) {
      configs.push_back(config_of(*volume));
    }
  }
  return configs;
}

std::string data_claim(const Release& release) {
  const DataPlace place = data_place(old_pod_spec(release), release.old.storage_path);
  return std::string(kube::text_at(place.volume, {"persistentVolumeClaim", "claimName"}));
}

std::string interim_name(std::string_view old_stateful_set) {
  constexpr std::size_t kLongestStem =
      44;  // a StatefulSet with more than 52 characters has no pods
  return std::string(old_stateful_set.substr(0, kLongestStem)) + "-interim";
}

Result<Interim> plan_interim(const Release& release, const Object& manifest) {
  Interim interim;
  interim.name = interim_name(release.old.stateful_set);
  interim.pod = interim.name + "-0";
  interim.container = server_container(release);
  interim.host = interim.pod + "." +
                 std::string(kube::text_at(release.stateful_set, {"spec", "serviceName"})) + "." +
                 release.old.namespace_ + ".svc";
  const DataPlace place = data_place(old_pod_spec(release), release.old.storage_path);
  if (!place.outlasts_pod()) {
    return unfit("The data in " + release.old.storage_path +
                 " is on no volume that outlasts the pod, so stopping the server would lose it. "
                 "Copy the secrets into a new cluster instead.");
  }
  Object spec = old_pod_spec(release);
  if (place.mount.contains("subPathExpr") ||
      kube::array_at(*named(spec, "containers", interim.container), {"command"}).empty()) {
    return unfit(
        "The server's container has no command, or mounts its data with subPathExpr. "
        "Give it the chart's own command, and a subPath.");
  }
  const std::string root = as_directory(kube::text_at(place.mount, {"mountPath"}));
  interim.config = replace_config(release, interim, root + kRaftDirectory, spec);
  if (interim.config.empty()) {
    return unfit(
        "No .hcl or .json file in a ConfigMap or Secret that the server mounts has a "
        "storage block. Put that block into server.standalone.config.");
  }
  const std::string cluster_address =
      "https://" + interim.host + ":" + std::to_string(joining::api_port(release.old) + 1);
  const bool has_old_volume = replace_data(place, interim.name, spec);
  adapt_server(
      release, cluster_address, root + kStartFile, *named(spec, "containers", interim.container));
  // They would keep it away from the old pod's node.
  kube::make_at(spec, {"affinity"}).erase("podAntiAffinity");
  spec.erase("topologySpreadConstraints");
  interim.labels = selected_labels(
      release, kube::object_at(release.stateful_set, {"spec", "template", "metadata", "labels"}));
  write_scripts(release, root, cluster_address, interim);
  interim.serving = stateful_set_of(release, interim, std::move(spec));
  interim.waiting = waiting_set(release, interim, place, has_old_volume);
  interim.claim = claim_of(release, manifest);
  interim.fits_beside = can_share(release);
  for (Object* object : {&interim.claim, &interim.config, &interim.waiting, &interim.serving}) {
    (*object)["metadata"] = Object{{"name", interim.name},
                                   {"namespace", release.old.namespace_},
                                   {"labels", Object{{kInterimLabel, interim.name}}}};
  }
  return interim;
}

}  // namespace baokeeper::plugin::moving::files
