// Shared by those who render short-lived pods and those who give them up.
#pragma once

#include <chrono>

namespace baokeeper::resources {

/// How long a Job or a helper pod stays on a node after Kubernetes has found it not ready or
/// unreachable. Its own default is five minutes. After an outage of the API server, living kubelets
/// need up to a minute to report again.
inline constexpr std::chrono::seconds kLostNodeToleration{120};

}  // namespace baokeeper::resources
