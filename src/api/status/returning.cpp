#include "baokeeper/api/returning.hpp"

#include "../member_codec.hpp"

namespace baokeeper::api {

std::optional<Returning> returning(const Object& status) {
  const Object& from = kube::object_at(status, {"workload", "returning"});
  if (from.empty()) {
    return std::nullopt;
  }
  Returning found;
  found.version = text(from, "version");
  found.earlier_version = text(from, "earlierVersion");
  found.asked = text(from, "asked");
  if (!kube::object_at(from, {"unseal"}).empty()) {
    found.unseal = kube::object_at(from, {"unseal"});
  }
  found.found_servers = kube::flag_at(from, {"foundServers"});
  found.leaderless = kube::flag_at(from, {"leaderless"});
  return found;
}

Object to_json(const Returning& returning) {
  Object object{{"foundServers", returning.found_servers}, {"leaderless", returning.leaderless}};
  put(object, "version", returning.version);
  put(object, "earlierVersion", returning.earlier_version);
  put(object, "asked", returning.asked);
  if (returning.unseal) {
    object["unseal"] = *returning.unseal;
  }
  return object;
}

bool is_returning(const Cluster& cluster) {
  return !kube::object_at(cluster.status, {"workload", "returning"}).empty();
}

std::vector<std::string> former_uids(const Object& status) {
  std::vector<std::string> uids;
  for (const auto& entry : kube::array_at(status, {"workload", "formerUIDs"})) {
    if (const auto* uid = entry.if_string(); uid != nullptr && !uid->empty()) {
      uids.emplace_back(*uid);
    }
  }
  return uids;
}

}  // namespace baokeeper::api
