// Whether anybody leads is measured, and never concluded from labels or conditions of pods: those
// stay as they are while a server cannot reach Kubernetes. So the leader of each cluster is asked
// for its health every few seconds, which costs neither a pass nor a request to Kubernetes.
// Lifetime: the arguments outlive the task. Reactor thread only.
#pragma once

#include "../pass.hpp"

#include <functional>
#include <map>
#include <memory>

namespace baokeeper::workload {

inline constexpr std::chrono::seconds kBetweenLeaderChecks{8};
/// A cluster is Ready for so long after a server has last said that it leads. An election takes
/// less.
inline constexpr std::chrono::seconds kLeaderPatience{12};

/// Sets Facts::unled, and asks for the pass in which that may change.
void note_missing_leader(Pass& pass);

/// Runs until it is cancelled. `look_at`: a cluster has lost its leader, or has it back.
async::Task<void> check_leaders(const Services& services,
                                const std::map<ClusterKey, std::unique_ptr<Memory>>& memories,
                                std::function<void(const ClusterKey&)> look_at);

}  // namespace baokeeper::workload
