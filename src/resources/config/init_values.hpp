// Secrets with values for self-initialisation, as files of the servers' pods (api/init_values.hpp).
// Nothing once the cluster exists. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

namespace baokeeper::resources {

kube::json::array init_value_volumes(const api::Cluster& cluster);
kube::json::array init_value_mounts(const api::Cluster& cluster);

}  // namespace baokeeper::resources
