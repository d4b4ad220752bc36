// When the time of a phase is over, alike for every operation that has phases: pauses do not count,
// a new leader of the operator gets a fresh look, and nothing is called over on the word of watches
// alone. Pure.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/problem.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace baokeeper::operations {

struct PhaseClock {
  api::WallTime end{};             // of the phase, pauses included
  std::chrono::seconds counted{};  // what has passed of it, without pauses
  std::chrono::seconds limit{};
  api::WallTime now{};
  api::WallTime watching_since{};  // when this leader first saw the cluster, or its clock jumped
  std::optional<api::WallTime> looked_again;  // when its objects were last read past the watches

  /// An act comes first, unless it has been failing since.
  bool is_over(bool is_act) const;
  /// When is_over() has to be asked again; `sooner`: where something else needs a look before.
  api::WallTime next_look(const std::optional<api::WallTime>& sooner) const;
  /// An event that a watch has lost must not stop anything: false until the API server itself was
  /// asked a moment ago.
  bool was_read_recently() const;
};

/// `paused`: spec.paused. `spec_problem`: why spec cannot work, "" where it can. Nothing: it runs.
std::optional<api::Problem> standstill(bool paused, const std::string& spec_problem);

/// "24 h", "5 min" or "90 s", whichever is a whole number.
std::string shown_time(std::chrono::seconds time);

}  // namespace baokeeper::operations
