// Shared by those who render short-lived pods and those who give them up.
#pragma once

#include <chrono>

namespace baokeeper::resources {

/// How long a Job or a helper pod stays on a node after Kubernetes has found it not ready or
/// unreachable. Kubernetes' own default is five minutes.
inline constexpr std::chrono::seconds kLostNodeToleration{20};

}  // namespace baokeeper::resources
