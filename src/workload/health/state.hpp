// The state of the steps in this folder. Lifetime: members of Memory.
#pragma once

#include "decide_trouble.hpp"
#include "quota.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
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
  std::optional<WallTime> silent_since;
  std::optional<async::TimePoint> ready_since;  // as far as a restart under way has seen
  bool joins = false;                           // it was empty, and has not been unsealed since
};

/// Of a leader whose pod does not report whether it serves.
struct LeaderWatch {
  std::string start;  // PodView::start()
  async::TimePoint next_read{};
  async::TimePoint next_request{};  // one that passes the audit devices
  std::uint64_t index = 0;
  std::uint64_t tested_index = 0;  // at which the operator has tried a write last
  bool concluded = false;          // the index was read twice
  int failures = 0;                // in a row
  std::string cause{};
};

/// See leader_checks.hpp.
struct LeaderMemory {
  std::optional<bao::Endpoint> at;           // of the server that leads, or may
  std::optional<async::TimePoint> heard_at;  // that one leads; nothing before the first pass
  bool is_in_doubt = false;                  // since then it has not said so when it was asked
};

/// The last time that a server was killed for memory.
struct MemoryKill {
  WallTime at{};
  async::TimePoint count_until{};
  async::TimePoint next_count{};
  std::optional<std::int64_t> leases{};
  bool counted = false;  // or given up
  bool told = false;
};

struct NodeReading {
  NodeState state = NodeState::NotKnownYet;
  WallTime since{};  // when a server there was first lost
  WallTime due{};    // of the next read
};

/// Kept between passes.
struct HealthMemory {
  std::map<int, ServerMemory> servers;
  std::map<int, ServerMemory> green_servers;  // of an upgrade under way
  bool asked_servers = false;                 // this process has, at least once
  std::uint64_t highest_index = 0;            // that a server was seen to have applied
  unsigned waits = 0;    // passes in a row that waited for a server; spaces the questions out
  WallTime told_kill{};  // of a hung leader
  std::optional<async::TimePoint> next_node_read;  // while a server is silent
  std::map<std::string, NodeReading> nodes;        // of servers that are lost
  LeaderMemory leader;
  LeaderWatch leader_watch;
  MemoryKill memory_kill;
  std::optional<TightQuota> quota;  // while a pod is missing
};

}  // namespace baokeeper::workload
