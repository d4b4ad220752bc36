// When a phase has exceeded its deadline. Pauses never count. Where a timeout stops or rolls back
// the operation, neither a restart of the operator nor a stale cache may cause it. What follows
// from a timeout is each operation's own decision. Pure.
#pragma once

#include "baokeeper/api/operation.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::operations::phased {

/// What can postpone a timeout.
struct Grace {
  /// When this operator process first saw the cluster, or when its clock last jumped.
  api::WallTime watching_since{};
  /// When the cluster's objects were last read from the API server instead of the cache.
  std::optional<api::WallTime> cache_refreshed_at;
  /// The next step is an action, which may still succeed, and not a wait.
  bool action_pending = false;
};

struct Deadline {
  api::WallTime start{};
  std::chrono::seconds timeout{};
  std::optional<Grace> grace;  // absent where a timeout is only reported
};

enum class DeadlineState {
  NotReached,
  RefreshCache,  // read from the API server before declaring a timeout
  Exceeded,
};

DeadlineState check_deadline(const api::Progress& progress,
                             const Deadline& deadline,
                             api::WallTime now);

/// When a wait has to be reconciled again: at the deadline, or at `requested` if that is earlier.
api::WallTime requeue_at(const api::Progress& progress,
                         const Deadline& deadline,
                         const std::optional<api::WallTime>& requested);

/// Whether the cache is recent enough to conclude that something has not happened.
bool is_cache_fresh(const std::optional<api::WallTime>& refreshed_at, api::WallTime now);

/// The timeout of the phase Snapshot starts again when an attempt begins or fails.
api::WallTime snapshot_timeout_start(const api::Progress& progress,
                                     const api::UpgradeSnapshot& snapshot);

/// `unfinished` is a sentence that says what the phase was doing.
std::string timeout_message(const Deadline& deadline, std::string_view unfinished);

/// "24 h", "5 min" or "90 s", whichever is a whole number.
std::string shown_time(std::chrono::seconds time);

}  // namespace baokeeper::operations::phased
