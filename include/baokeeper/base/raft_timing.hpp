// Timing rules of OpenBao's Raft that the operator and its Jobs both follow.
#pragma once

#include <chrono>

namespace baokeeper {

/// The least time between two step-downs. A server that has stepped down stays inactive for ten
/// seconds. If Raft elects it again in that time, the cluster has no active server until they end.
inline constexpr std::chrono::seconds kBetweenStepDowns{12};

}  // namespace baokeeper
