#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {

/// Servers find each other among the pods and write their state on their own pod's labels.
Object role(const api::Cluster& cluster) {
  Object object = new_object(kube::kRoles, cluster, api::role_name(cluster));
  object["rules"] =
      kube::json::array{{{"apiGroups", kube::json::array{""}},
                         {"resources", kube::json::array{"pods"}},
                         {"verbs", kube::json::array{"get", "list", "watch", "patch", "update"}}}};
  return object;
}

}  // namespace baokeeper::resources
