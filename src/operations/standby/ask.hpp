// Asks the servers of both sites, and measures how far a standby is behind. Only reading Raft's
// members takes a login; nothing here writes to OpenBao. Lifetime: Services and Memory outlive
// every call. Reactor thread only.
#pragma once

#include "../cluster_memory.hpp"
#include "ask_rollback.hpp"
#include "observation.hpp"

#include "baokeeper/operations/operations.hpp"

namespace baokeeper::operations::standby {

/// Losing it costs a read and a login.
struct Memory : ClusterMemory {
  std::shared_ptr<const std::string> peer_ca;
  std::string peer_ca_secret;  // that it was read from
  async::TimePoint peer_ca_until{};
  /// The leader's index at some time, which a server has yet to reach.
  struct Mark {
    std::uint64_t index = 0;
    WallTime at{};
  };
  std::optional<Mark> mark;
  std::optional<WallTime> caught_up_at;
  Suspicion suspicion;
  async::TimePoint next_look{};
};

/// Without any answer.
Observation glance(const Services& services, const api::Cluster& cluster, const Memory& memory);
/// REQUIRES: the cluster has a peer
async::Task<Observation> observe(const Services& services,
                                 std::shared_ptr<const api::Cluster> cluster,
                                 Memory& memory);

/// Where the servers of both sites answer, by their ids in Raft.
std::map<std::string, bao::Endpoint> endpoints_of(const api::Cluster& cluster,
                                                  const Observation& seen,
                                                  const Memory& memory);

}  // namespace baokeeper::operations::standby
