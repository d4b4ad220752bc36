// Restore tests of a cluster's snapshots (spec.backup.restoreTest). The source cluster is neither
// touched nor locked. Lifetime: outlives the controller that calls it. Reactor thread only.
#pragma once

#include "../driver.hpp"
#include "memory.hpp"

#include <map>

namespace baokeeper::operations::drill {

class Drills {
 public:
  explicit Drills(const Services& services);

  /// `key` may also be the cluster of a test: a restore that its source no longer knows of is
  /// removed.
  async::Task<Result<async::Duration>> reconcile(ClusterKey key);
  /// The cluster whose test made `key`, as far as this process knows.
  std::optional<ClusterKey> source_of(const ClusterKey& key) const;
  void remember(const ClusterKey& source, const std::optional<ClusterKey>& test);

 private:
  const Services& services_;
  Memories<Memory> memories_;
  std::map<ClusterKey, ClusterKey> sources_;  // by the cluster of the test
  Driver driver_;
};

}  // namespace baokeeper::operations::drill
