// The volumes, mounts and variables for spec.trust, spec.env and spec.volumes. Only the server's
// container gets them. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

namespace baokeeper::resources {

kube::json::array extra_volumes(const api::Cluster& cluster);
void add_extras_to_server(kube::Object& container, const api::Cluster& cluster);

}  // namespace baokeeper::resources
