// The state of the steps in this folder. Lifetime: members of Memory.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/workload/observation.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace baokeeper::workload {

/// One server, as long as the same container runs.
struct ServerMemory {
  std::string start;  // PodView::start()
  ServerView view;
  std::optional<async::TimePoint> uninitialized_since;
  std::optional<async::TimePoint> ready_since;  // as far as a restart under way has seen
  std::uint64_t index_before = 0;  // its applied index at a slow pass; 0 = not noted yet
  async::TimePoint index_at{};
  std::optional<bool> outsider;  // not in the leader's Raft configuration; nothing = not judged yet
};

/// Kept between passes.
struct HealthMemory {
  std::map<int, ServerMemory> servers;
  std::map<int, ServerMemory> green_servers;  // of an upgrade under way
  bool asked_servers = false;                 // this process has, at least once
  std::uint64_t highest_index = 0;            // that a server was seen to have applied
  unsigned waits = 0;  // passes in a row that waited for a server; spaces the questions out
};

}  // namespace baokeeper::workload
