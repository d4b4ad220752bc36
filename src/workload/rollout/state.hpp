// The state of the steps in this folder. Lifetime: members of Memory and Pass.
#pragma once

#include "../debounce.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/reason.hpp"

#include <map>
#include <optional>
#include <string>

namespace baokeeper::workload {

/// The leader restarts last, and hands over before: how that went for one changed template.
struct HandOverMemory {
  std::string revision;
  std::optional<WallTime> asked_at;  // the leader; none once it is known what came of it
  int returns = 0;                   // how often it led again afterwards
};

/// Kept between passes.
struct RolloutMemory {
  HandOverMemory restart_hand_over;
  bool blind_restarts = false;  // the operator cannot log in to see who follows
  std::map<std::string, async::TimePoint> cache_restarts;  // by pod: the last one for a stale cache
  Debounce stale_timers;  // by pod: how long its cache has been stale
};

/// For later steps of the same pass.
struct RolloutResult {
  std::string restart_waits;     // what a restart of servers waits for
  Reason restart_waits_for;      // the same as RolloutDecision::reason
  bool waits_for_vote = false;   // the gate waits for a vote, which step_votes may have to give
  std::optional<int> partition;  // the rollout's decision, for the next rendering
  bool on_delete = false;        // the same: pods that are deleted get the newest template
};

}  // namespace baokeeper::workload
