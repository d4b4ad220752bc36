// JSON patches (RFC 6902) as far as programs in pods send them: fields of objects are set or
// removed. Pure.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"

#include <string>

namespace baokeeper::sim {

/// The merge patch that does the same. As the API server takes it, "replace" also sets what is not
/// there. Invalid: not a JSON patch, or one with another operation than add, replace and remove.
Result<kube::Object> merge_patch_of(const std::string& json_patch);

}  // namespace baokeeper::sim
