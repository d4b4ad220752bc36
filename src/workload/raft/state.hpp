// The state of the steps in this folder. Lifetime: members of Memory and Pass.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/workload/observation.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// Kept between passes.
struct RaftMemory {
  std::set<std::string> called;    // pods that were named for later and are named now, until told
  std::set<std::string> admitted;  // pods that may start on an empty volume, until they are Ready
  std::vector<servers::Peer> peers;
  std::map<std::string, async::TimePoint> left_services;  // pods that are to leave Raft next
  async::TimePoint next_step_down{};
  std::optional<async::TimePoint> next_index_look;  // at a server that was behind the leader
};

/// For later steps of the same pass.
struct RaftResult {
  bool compares_indexes = false;  // a server was behind the leader a minute ago: is it still there?
  std::optional<int> scale_to;    // replicas for the next rendering, after a server has left
};

}  // namespace baokeeper::workload
