#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {

/// Servers find each other among the pods and write their state on their own pod's labels. The
/// leader takes the pod of a lost server out of the Services (base/lost_pod.hpp); that rule is the
/// last, and is left out where the operator may not grant it.
Object role(const api::Cluster& cluster) {
  Object object = new_object(kube::kRoles, cluster, api::role_name(cluster));
  object["rules"] =
      kube::json::array{{{"apiGroups", kube::json::array{""}},
                         {"resources", kube::json::array{"pods"}},
                         {"verbs", kube::json::array{"get", "list", "watch", "patch", "update"}}},
                        {{"apiGroups", kube::json::array{""}},
                         {"resources", kube::json::array{"pods/status"}},
                         {"verbs", kube::json::array{"patch"}}}};
  return object;
}

}  // namespace baokeeper::resources
