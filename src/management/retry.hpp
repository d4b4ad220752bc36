// When something that is not finished is tried again: ever later, up to a minute.
#pragma once

#include "baokeeper/async/clock.hpp"

#include <algorithm>
#include <chrono>

namespace baokeeper::management {

struct Retry {
  async::TimePoint at{};
  std::chrono::seconds pause{};

  void later(async::TimePoint now) {
    pause = std::clamp(2 * pause, std::chrono::seconds{1}, std::chrono::seconds{60});
    at = now + pause;
  }
};

}  // namespace baokeeper::management
