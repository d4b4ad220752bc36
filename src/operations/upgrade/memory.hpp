// What the loop of one cluster's upgrade keeps between its turns. Losing it costs a login and a
// commit, never correctness: whatever must survive is in status. Lifetime: owned by Upgrades, one a
// cluster. Reactor thread only.
#pragma once

#include "../cluster_memory.hpp"
#include "../record.hpp"
#include "observation.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/servers/ask.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace baokeeper::operations::upgrade {

struct Memory : ClusterMemory {
  std::optional<WallTime> looked_again;  // when its objects were last read past the watches
  /// By PodView::start(): when the pod was first seen Ready.
  std::map<std::string, WallTime> ready_since;
  /// The last comparison. Revisions never change, so it need not be made again.
  RevisionDifference difference;
  /// What was asked about the Secrets of a snapshot Job; good for a moment.
  std::optional<SecretsView> snapshot_secrets;
  async::TimePoint snapshot_secrets_until{};
  /// How far the upgrade is where status has not been told yet, and what status says.
  struct Draft {
    Record written;
    Record now;
    WallTime since{};
  };
  std::optional<Draft> draft;
  /// For the message of a timeout. A restarted operator repeats the action before it declares one.
  std::optional<FailedAction> failed_action;
  /// The restart for which the servers were last measured, and when that began.
  std::string measured_for;
  WallTime measured_at{};
  std::string waits_for;  // the message of the wait that is on, and since when
  WallTime waits_since{};
  bool measured = false;     // gauges of the cluster were set
  std::string last_blocked;  // what OperationLockBlocked said last
};

}  // namespace baokeeper::operations::upgrade
