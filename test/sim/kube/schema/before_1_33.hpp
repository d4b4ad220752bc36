// Kubernetes 1.30 to 1.32 run every rule of a custom resource for a write of its status, and excuse
// nothing that was wrong before. This switch makes the API server in memory do the same.
#pragma once

#include "sim/kube/api_server.hpp"

namespace baokeeper::sim {

/// Holds until somebody replaces `server.authorize`; what that refused before, it still refuses.
void run_all_rules_for_status(ApiServer& server);

}  // namespace baokeeper::sim
