// What decide() may read in a turn, and so what is asked: servers are spared the rest. Pure.
#pragma once

#include "../record.hpp"
#include "observation.hpp"

namespace baokeeper::operations::blue_green {

struct Needs {
  bool servers = false;      // who is up and who leads, and the leader's Raft configuration
  bool versions = false;     // which versions have led
  bool checks = false;       // what only the checks of Preflight read
  bool lock_holder = false;  // whether another holder of the lock is still there
  bool secrets = false;      // those that a snapshot Job would mount
};

Needs needs_of(const api::Cluster& cluster, const Record& record, WallTime now);

}  // namespace baokeeper::operations::blue_green
