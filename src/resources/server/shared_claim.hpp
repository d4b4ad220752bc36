// A claim for a volume that every server mounts at once. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>

namespace baokeeper::resources {

/// `wanted`: {size, storageClassName} as spec has them.
kube::Object shared_claim(const api::Cluster& cluster,
                          const std::string& name,
                          const kube::Object& wanted);

}  // namespace baokeeper::resources
