#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"

#include <algorithm>
#include <set>

namespace baokeeper::resources {
namespace {

/// Also those that are to come, so that a server has its right when it starts. Never none, because
/// a rule without names is about every pod.
kube::json::array own_pods(const Inputs& inputs) {
  const api::Cluster& cluster = inputs.cluster;
  std::set<std::string> names(inputs.server_pods.begin(), inputs.server_pods.end());
  const auto add = [&names](const std::string& set, std::int64_t count) {
    for (std::int64_t ordinal = 0; ordinal < count; ++ordinal) {
      names.insert(set + "-" + std::to_string(ordinal));
    }
  };
  add(api::stateful_set_name(cluster),
      std::max<std::int64_t>({1, inputs.replicas, cluster.replicas()}));
  if (const auto green = api::green_colour(cluster)) {
    add(api::stateful_set_name(cluster, green->revision), green->replicas);
  }
  add(api::read_set_name(cluster), api::read_replicas(cluster));
  return kube::json::array(names.begin(), names.end());
}

}  // namespace

/// New servers find the others among the pods, and each pod writes its own labels. The leader's
/// takes the pod of a lost server out of the Services (base/lost_pod.hpp); that rule is the
/// last, and is left out where the operator may not grant it.
Object role(const Inputs& inputs) {
  Object object = new_object(kube::kRoles, inputs.cluster, api::role_name(inputs.cluster));
  kube::json::array rules{Object{{"apiGroups", kube::json::array{""}},
                                 {"resources", kube::json::array{"pods"}},
                                 {"verbs", kube::json::array{"get", "list"}}}};
  const kube::json::array names = own_pods(inputs);
  for (const char* resource : {"pods", "pods/status"}) {
    rules.push_back(Object{{"apiGroups", kube::json::array{""}},
                           {"resources", kube::json::array{resource}},
                           {"resourceNames", names},
                           {"verbs", kube::json::array{"patch"}}});
  }
  object["rules"] = std::move(rules);
  return object;
}

}  // namespace baokeeper::resources
