// A Job or pod cannot be edited. So one that does not start is made anew after an edit of the
// cluster's spec, which may be the correction. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/resources/catalog.hpp"

namespace baokeeper::operations {

/// `made` with the generation of the spec that it was rendered from.
resources::Desired with_spec_generation(resources::Desired made, const api::Cluster& cluster);

/// Whether spec was edited since `made` was rendered, and another one may be made from it now.
bool is_outdated(const kube::Object& made, const api::Cluster& cluster);

}  // namespace baokeeper::operations
