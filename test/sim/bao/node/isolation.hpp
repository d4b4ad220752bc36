// What `baokeeper pod check-isolation` finds in a simulated network. That network enforces the
// NetworkPolicies in the API server between pods of one namespace, unless a policy there has the
// annotation kIgnoredPolicies: then it is one whose plugin enforces none.
// Lifetime: `api` outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/async/task.hpp"
#include "baokeeper/kube/api.hpp"

#include <string>
#include <string_view>

namespace baokeeper::sim {

inline constexpr std::string_view kIgnoredPolicies = "simulation/policies-are-ignored";

/// The termination message of that init container; "" where `pod` has none.
async::Task<std::string> check_isolation(kube::Api& api, kube::Object pod);

/// Adds that container's end to a kubelet's `status`.
void add_isolation_status(const std::string& finding, kube::Object& status);

}  // namespace baokeeper::sim
