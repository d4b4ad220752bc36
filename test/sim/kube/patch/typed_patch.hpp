// What server-side apply asks of a custom resource before it merges anything: members that the
// schema knows, of their type, and no key of a list twice. Pure. Source:
// sigs.k8s.io/structured-merge-diff/typed, whose words these are.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>

namespace baokeeper::sim {

/// The first thing in `object` that does not fit `schema`; "" when it can be applied. The server
/// refuses such an object with 500 where other writes prune or explain.
std::string typed_patch_problem(const kube::Object& object, const kube::Object& schema);

}  // namespace baokeeper::sim
