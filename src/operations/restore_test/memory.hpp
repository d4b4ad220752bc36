// What the restore tests of one cluster keep between their turns. Losing it costs a request, never
// correctness. Lifetime: owned by Drills, one a cluster with a test that runs or is blocked.
// Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"

#include <cstdint>
#include <string>

namespace baokeeper::operations::drill {

struct Memory {
  std::string uid;   // of the OpenBaoCluster
  std::string test;  // name of the test that the rest is about
  bool key_placed = false;
  bool key_owned = false;
  bool key_removed = false;
  /// What is in the way was asked for; before then, and of the same spec, it is not asked again.
  async::WallTime ask_again{};
  std::int64_t asked_of = 0;  // metadata.generation
};

}  // namespace baokeeper::operations::drill
