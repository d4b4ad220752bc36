// The one server that says, itself and now, that it is active. Shared by the steps that talk to the
// leader.
#pragma once

#include "baokeeper/servers/judge.hpp"
#include "baokeeper/workload/observation.hpp"

#include <optional>
#include <vector>

namespace baokeeper::workload {

/// The pod of every server that says it is active, of either colour.
inline std::vector<const PodView*> active_pods(const Observation& seen) {
  std::vector<const PodView*> found;
  for (const auto& server : servers::active_servers({&seen, &seen.green})) {
    const auto pod = server.set->pods.find(server.ordinal);
    if (pod != server.set->pods.end()) {
      found.push_back(&pod->second);
    }
  }
  return found;
}

/// The pod of the active server, when exactly one says so.
inline std::optional<PodView> active_pod(const Observation& seen) {
  const auto found = active_pods(seen);
  return found.size() == 1 ? std::optional(*found.front()) : std::nullopt;
}

}  // namespace baokeeper::workload
