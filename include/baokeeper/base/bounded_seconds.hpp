// Seconds that somebody else has counted, made safe to calculate with. Pure.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace baokeeper {

/// Between none and 200 years. Clocks count nanoseconds in 64 bits and end in 2262: without the
/// bound the year 9999, which is how many say "never", would be a time in the past.
constexpr std::chrono::seconds bounded_seconds(std::int64_t count) {
  constexpr std::chrono::seconds kMost = std::chrono::years{200};
  return std::chrono::seconds{std::clamp<std::int64_t>(count, 0, kMost.count())};
}

}  // namespace baokeeper
