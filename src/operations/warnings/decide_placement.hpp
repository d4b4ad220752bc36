// Whether the loss of one node or one zone would cost the quorum, and what mends that. Pure.
#pragma once

#include "wording.hpp"

#include "baokeeper/api/warnings/warnings.hpp"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace baokeeper::operations::warnings {

struct PlacedVoter {
  std::string pod;
  std::string node;
};

/// What decide_placement() reads of a Node. A cordon and the taints of Kubernetes' own conditions
/// are left out: servers crowd during a drain, and nothing tells the operator when that is over.
kube::Object lasting_part(const kube::Object& node);

/// At most one warning, about a node rather than its zone. `voters`: all of them.
/// `nodes`: their lasting parts; empty if they cannot be read.
std::optional<api::Warning> decide_placement(const api::Cluster& cluster,
                                             const std::vector<PlacedVoter>& voters,
                                             std::span<const kube::Object> nodes,
                                             Time now);

}  // namespace baokeeper::operations::warnings
