// The state of the steps in this folder. Lifetime: members of Memory.
#pragma once

#include "baokeeper/async/clock.hpp"

#include <optional>

namespace baokeeper::workload {

/// Kept between passes.
struct DeletionMemory {
  std::optional<async::TimePoint> stateful_set_gone;  // while the cluster is deleted
};

}  // namespace baokeeper::workload
