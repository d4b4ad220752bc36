// Network policies that would keep clients from the new servers. A policy sees pods and their
// ports, so it notices the move although the Service stays. Pure.
#pragma once

#include "../move.hpp"

namespace baokeeper::plugin::moving {

/// Where they let clients reach the old servers, and seemingly not the new ones.
/// `policies` may be of any namespace.
Findings policies_in_the_way(const Move& move,
                             const std::vector<Object>& policies,
                             const Object& stateful_set);

}  // namespace baokeeper::plugin::moving
