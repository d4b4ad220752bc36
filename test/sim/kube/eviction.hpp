// POST pods/NAME/eviction: a deletion that a PodDisruptionBudget may refuse. Source: kubernetes
// pkg/registry/core/pod/storage/eviction.go and pkg/controller/disruption.
//
// No disruption controller runs here. A budget whose status somebody has written for its generation
// is believed, as by a real server. For any other, what that controller would write is worked out
// from the pods at the moment of the request.
#pragma once

#include "sim/kube/request.hpp"

#include <optional>

namespace baokeeper::sim {

class ApiServer;

/// The pod as it is to be deleted is `request.ref`. A refusal, or nothing where it may go; the
/// budget has counted it then.
std::optional<Reply> eviction_refusal(ApiServer& server, const Request& request);

}  // namespace baokeeper::sim
