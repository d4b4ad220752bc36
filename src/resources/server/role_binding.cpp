#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/names.hpp"

namespace baokeeper::resources {

Object role_binding(const api::Cluster& cluster) {
  Object object = new_object(kube::kRoleBindings, cluster, api::role_binding_name(cluster));
  object["roleRef"] = {{"apiGroup", kube::kRoles.group},
                       {"kind", kube::kRoles.kind},
                       {"name", api::role_name(cluster)}};
  object["subjects"] = kube::json::array{{{"kind", kube::kServiceAccounts.kind},
                                          {"name", api::service_account_name(cluster)},
                                          {"namespace", cluster.key.namespace_}}};
  return object;
}

}  // namespace baokeeper::resources
