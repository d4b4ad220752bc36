#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/members.hpp"

namespace baokeeper::resources {
namespace {

Object configuration(const api::Cluster& cluster,
                     const std::string& name,
                     const std::string& text) {
  Object object = new_object(kube::kConfigMaps, cluster, name);
  object["data"] = {{api::kConfigKey, text}};
  return object;
}

}  // namespace

Object config_map(const api::Cluster& cluster, const Accepted& accepted) {
  const std::string ours = api::config_map_name(cluster, sha256_hex(accepted.config));
  const std::string mounted = mounted_config(accepted.pods);
  Object object = configuration(cluster, mounted.empty() ? ours : mounted, accepted.config);
  if (mounted.empty() || mounted == ours) {
    object["immutable"] = true;  // another operator writes over its own, should it come back
  }
  return object;
}

Object self_init_map(const api::Cluster& cluster, const std::string& text) {
  return configuration(cluster, api::self_init_map_name(cluster), text);
}

Object members_map(const Inputs& inputs) {
  Object object =
      new_object(kube::kConfigMaps, inputs.cluster, api::members_map_name(inputs.cluster));
  object["data"] = {{api::kMembersKey, inputs.members},
                    {kNamespaceKey, inputs.cluster.key.namespace_}};
  if (!inputs.join.empty()) {
    object["data"].as_object()[api::kJoinKey] = inputs.join;
  }
  if (text_at(inputs.cluster.spec, schema::kSpec.probes.hungLeader) == kOnlyReport) {
    object["data"].as_object()[kHungLeaderKey] = kOnlyReport;
  }
  // Clients that were set up before there was <c>-connection read it here.
  if (!inputs.authority.empty()) {
    object["data"].as_object()["ca.crt"] = inputs.authority;
  }
  return object;
}

}  // namespace baokeeper::resources
