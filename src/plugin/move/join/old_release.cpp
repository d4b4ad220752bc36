#include "old_release.hpp"

#include "baokeeper/api/move_in.hpp"

namespace baokeeper::plugin::moving::joining {

int api_port(const chart::OldServers& old) {
  const auto address =
      api::parse_server_address(old.addresses.empty() ? "" : old.addresses.front());
  return address.value_or(api::ServerAddress()).port;
}

Result<std::vector<Object>> list_objects(Move& move,
                                         const std::string& namespace_,
                                         const std::string& kind) {
  const auto text = kubectl_in(move, namespace_, {"get", kind, "--output=json"}, "list " + kind);
  RETURN_IF_ERROR(text);
  const json::value list = kube::parse_or_null(*text);
  if (!list.is_object()) {
    return stopped("kubectl did not print the " + kind + " of namespace " + namespace_ + ".");
  }
  std::vector<Object> objects;
  for (const auto& item : kube::array_at(list.get_object(), {"items"})) {
    if (item.is_object()) {
      objects.push_back(item.get_object());
    }
  }
  return objects;
}

Result<Object> patch_object(Move& move,
                            const std::string& namespace_,
                            const std::string& kind,
                            const std::string& name,
                            const Object& patch) {
  const auto text = kubectl_in(
      move,
      namespace_,
      {"patch", kind, name, "--type=merge", "--patch=" + json::serialize(patch), "--output=json"},
      "change " + kind + " " + name);
  RETURN_IF_ERROR(text);
  const json::value patched = kube::parse_or_null(*text);
  if (!patched.is_object()) {
    return stopped("kubectl did not print " + kind + " " + name + " after changing it.");
  }
  return patched.get_object();
}

Result<Done> await_gone(Move& move,
                        const std::string& namespace_,
                        const std::string& kind,
                        const std::vector<std::string>& names) {
  return await(move, [&]() -> Result<std::string> {
    for (const std::string& name : names) {
      const auto found = read_object(move, namespace_, kind, name);
      RETURN_IF_ERROR(found);
      if (!found->empty()) {
        return "The " + kind + " " + name + " is still there.";
      }
    }
    return std::string();
  });
}

json::value gates_of(const Object& spec, bool gated) {
  const json::value ours = Object{{"name", kMovedGate}};
  json::array gates;
  for (const auto& gate : kube::array_at(spec, {"schedulingGates"})) {
    if (gate != ours) {
      gates.push_back(gate);
    }
  }
  if (gated) {
    gates.push_back(ours);
  }
  return gates.empty() ? json::value() : json::value(std::move(gates));
}

bool is_gated(const Object& spec) {
  const json::value ours = Object{{"name", kMovedGate}};
  return std::ranges::count(kube::array_at(spec, {"schedulingGates"}), ours) > 0;
}

Object scaling_patch(const Object& stateful_set, int replicas) {
  Object patch;
  kube::make_at(patch, {"spec"})["replicas"] = replicas;
  kube::make_at(patch, {"spec", "template", "spec"})["schedulingGates"] =
      gates_of(kube::object_at(stateful_set, {"spec", "template", "spec"}), replicas == 0);
  return patch;
}

Result<Done> stop_servers(Move& move,
                          const std::string& stateful_set,
                          const std::vector<std::string>& pods) {
  auto set = read_object(move, move.old.namespace_, "statefulset", stateful_set);
  RETURN_IF_ERROR(set);
  // A second run skips the check of this.
  if (kube::text_at(*set, {"spec", "persistentVolumeClaimRetentionPolicy", "whenScaled"}) ==
      "Delete") {
    return stopped("StatefulSet " + stateful_set +
                   " has persistentVolumeClaimRetentionPolicy.whenScaled: Delete, so stopping its "
                   "servers would delete their volumes. Set that to Retain.");
  }
  if (!set->empty()) {
    set = patch_object(
        move, move.old.namespace_, "statefulset", stateful_set, scaling_patch(*set, 0));
    RETURN_IF_ERROR(set);
  }
  // The StatefulSet would stop them one by one, and none at all while two are not ready.
  std::vector<std::string> objects;
  objects.reserve(pods.size());
  for (const std::string& pod : pods) {
    objects.push_back("pod/" + pod);
  }
  const auto removed = remove_objects(move, move.old.namespace_, objects);
  RETURN_IF_ERROR(removed);
  return await_gone(move, move.old.namespace_, "pod", pods);
}

}  // namespace baokeeper::plugin::moving::joining
