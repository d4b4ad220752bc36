// What spec.network.apiServerEgress asks for. Cilium knows the API server by an identity, and a
// NetworkPolicy that names its addresses does not let pods reach it there. Pure.
#pragma once

#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/resources/optional_kind.hpp"

#include <span>
#include <string>
#include <vector>

namespace baokeeper::resources {

/// CiliumNetworkPolicy.
std::span<const OptionalKind> cilium_kinds();

/// <c>-api-server, of the policy and of its mark.
std::string cilium_policy_name(const api::Cluster& cluster);

/// The one that is wanted, or none.
std::vector<Desired> cilium_policies(const api::Cluster& cluster);

/// An empty ConfigMap. It is made first and removed last, so it says that there may be a policy.
Desired cilium_policy_mark(const api::Cluster& cluster);

}  // namespace baokeeper::resources
