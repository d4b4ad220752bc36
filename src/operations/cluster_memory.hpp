// What every operation on a cluster keeps between its iterations, and how it reads the cluster from
// the cache. Losing it costs a login and a commit, never correctness: whatever must survive is in
// status. Lifetime: owned by the operation's Memories, one for each cluster. Reactor thread only.
#pragma once

#include "driver.hpp"

#include "baokeeper/servers/ask.hpp"

#include <memory>
#include <set>
#include <string>

namespace baokeeper::operations {

struct ClusterMemory : servers::Access {
  std::string uid;  // of the OpenBaoCluster; another UID is another cluster
  /// Since when this process has watched the cluster with a clock that nobody set.
  api::WallTime watching_since{};
  async::Duration clock_offset{};  // the time of day less the monotonic time, at the last iteration
  /// As the cache has it, parsed and validated once for each version; null before the first read.
  std::shared_ptr<const api::Cluster> cluster;
  std::string spec_problem;  // why its spec cannot work, "" where it can
  /// Names of Jobs and pods whose creation was answered to this process.
  std::set<std::string> created;
  unsigned waits = 0;  // iterations in a row that waited; spaces the queries out
};

/// More than NTP corrects gradually between two turns.
inline constexpr std::chrono::seconds kClockJump{10};

/// Answers of servers come by asking: soon after a change, later less often. `waits`: turns in a
/// row that waited.
async::Duration next_question(unsigned waits);

/// The cluster as the store has it now, in memory.cluster too; null when it is gone, is another one
/// than that of `memory`, or cannot be read.
std::shared_ptr<const api::Cluster> known_in(const Services& services,
                                             const ClusterKey& key,
                                             ClusterMemory& memory);

/// What is remembered of the cluster. REQUIRES: the store has it.
template <class Memory>
Memory& memory_of(const Services& services, const ClusterKey& key, Memories<Memory>& memories) {
  const auto* cached = services.store.find(kube::kOpenBaoClusters, key);
  Memory& memory = memories.of(key, std::string(cached->uid()));
  const api::WallTime now = services.clock.wall_now();
  const async::Duration offset = now.time_since_epoch() - services.clock.now().time_since_epoch();
  // Nobody watched the time that a clock skips, so the jump alone must not end a phase.
  if (memory.watching_since == api::WallTime{} ||
      std::chrono::abs(offset - memory.clock_offset) > kClockJump) {
    memory.watching_since = now;
  }
  memory.clock_offset = offset;
  return memory;
}

}  // namespace baokeeper::operations
