// What the old release has to let through during a move: its network policies admit the new servers
// and the operator.
#pragma once

#include "../move.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin::moving::joining {

/// Whether a Kubernetes label selector, with matchLabels and matchExpressions, has these. Pure.
bool selects(const Object& selector, const Object& labels);

/// Whether a NetworkPolicy limits that direction, Ingress or Egress. Pure.
bool isolates(const Object& policy, std::string_view direction);

/// A policy for the old pods that adds rules only in those directions in which `policies` isolate
/// them, since a rule in another would isolate them there. Empty where none is needed. Pure.
Object admitting_policy(const Move& move,
                        const std::vector<Object>& policies,
                        const Object& stateful_set,
                        const std::string& operator_namespace);

Result<Done> admit_new_servers(Move& move);
/// Removes that policy.
Result<Done> end_admission(Move& move);

}  // namespace baokeeper::plugin::moving::joining
