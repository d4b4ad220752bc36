#include "../builders.hpp"
#include "../metadata.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/read_replicas.hpp"

namespace baokeeper::resources {

Object pod_disruption_budget(const Inputs& inputs) {
  const api::Cluster& cluster = inputs.cluster;
  Object object =
      new_object(kube::kPodDisruptionBudgets, cluster, api::pod_disruption_budget_name(cluster));
  object["spec"] = {{"maxUnavailable", inputs.holds_drains ? 0 : 1},
                    {"selector",
                     {{"matchLabels", api::base_labels(cluster.key.name)},
                      {"matchExpressions",
                       kube::json::array{{{"key", api::kComponentLabel},
                                          {"operator", "NotIn"},
                                          {"values",
                                           kube::json::array{"backup",
                                                             "restore",
                                                             "upgrade",
                                                             "upgrade-snapshot",
                                                             "validation-hook",
                                                             "post-switch-validation-hook"}}}}}}}};
  if (api::read_replicas(cluster) > 0) {
    // A read replica that is away must not keep a node with a voter from being drained.
    kube::make_at(object, {"spec", "selector"})["matchExpressions"].as_array().push_back(
        Object{{"key", api::kPoolLabel},
               {"operator", "NotIn"},
               {"values", kube::json::array{api::kReadPool}}});
  }
  return object;
}

}  // namespace baokeeper::resources
