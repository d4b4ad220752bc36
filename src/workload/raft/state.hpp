// The state of the steps in this folder. Lifetime: members of Memory and Pass.
#pragma once

#include "baokeeper/api/problem.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/workload/observation.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::workload {

/// What the last read of the votes showed.
struct VoteMemory {
  bool begun = false;       // this process has had a pass over the cluster
  bool restored = false;    // a restore may have changed them, and they were not right since
  bool was_read = false;    // or found to be unreadable
  std::uint64_t basis = 0;  // of the servers for which they were right or unreadable; 0: in doubt
  std::uint64_t index = 0;  // the leader's, when they were read
  api::Problem problem{};
  bool only_joining = false;             // the problem is one that autopilot ends by itself
  std::set<std::string> wrong{};         // servers
  std::vector<std::string> outsiders{};  // those of them that run and are not in Raft
  async::TimePoint worse_at{};           // when a server was last added to `wrong`
  std::string newcomer{};    // it got an empty volume, and has not been seen to vote since
  std::string unreadable{};  // a sentence
};

/// Kept between passes.
struct RaftMemory {
  VoteMemory votes;
  std::map<std::string, std::uint64_t> behind;  // by PodView::start(): the index that it lacks
  std::set<std::string> called;    // pods that were named for later and are named now, until told
  std::set<std::string> admitted;  // pods that may start on an empty volume, until they are Ready
  std::vector<servers::Peer> peers;
  std::string taken_down;  // PodView::start() of the last server that was restarted
  async::TimePoint taken_down_at{};
  std::map<std::string, async::TimePoint> left_services;  // pods that are to leave Raft next
  async::TimePoint next_step_down{};
};

/// For later steps of the same pass.
struct RaftResult {
  std::optional<int> scale_to;  // replicas for the next rendering, after a server has left
};

}  // namespace baokeeper::workload
