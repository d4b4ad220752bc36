// What the controller of a Gateway has written into the status of our route or BackendTLSPolicy.
// The API server accepts a route that the Gateway does not take, and only this status says so.
// Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>

namespace baokeeper::workload {

/// Why Gateway `gateway` does not use the object, with its controller's words and the way out.
/// Empty where it does, or has not decided about the object's present generation.
std::string gateway_refusal(const kube::Object& object, std::string_view gateway);

}  // namespace baokeeper::workload
