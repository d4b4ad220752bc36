// The members that status.upgrade, status.blueGreen and status.moveIn have in common: how long the
// current phase has run, and what it waits for. Times have whole seconds, as Kubernetes stores
// them. The rules that use them are in operations/phased/. Pure.
#pragma once

#include "baokeeper/base/reason.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace baokeeper::api {

using WallTime = std::chrono::system_clock::time_point;

struct Progress {
  WallTime phase_started_at{};
  std::chrono::seconds paused{0};     // the finished pauses since the current timeout started
  std::optional<WallTime> paused_at;  // the start of the current pause
  std::string waiting_for;            // a sentence
  Reason waiting_reason;              // always empty in status.upgrade, which does not store it
  std::optional<WallTime> waiting_since;

  bool operator==(const Progress&) const = default;
};

/// The time from `since` to `now` without pauses. It is never negative.
std::chrono::seconds counted_time(const Progress& progress, WallTime since, WallTime now);
/// Suspends the timeout. A second call changes nothing.
void pause(Progress& progress, WallTime now);
/// Ends the current pause, if there is one, and adds its length to `paused`.
void resume(Progress& progress, WallTime now);

}  // namespace baokeeper::api
