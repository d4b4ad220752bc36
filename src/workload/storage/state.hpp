// The state of the steps in this folder. Lifetime: members of Memory.
#pragma once

#include "baokeeper/async/clock.hpp"

namespace baokeeper::workload {

/// Kept between passes.
struct StorageMemory {
  unsigned hand_overs = 0;  // in a row, each from a leader without room
  async::TimePoint next_room_look{};
};

}  // namespace baokeeper::workload
