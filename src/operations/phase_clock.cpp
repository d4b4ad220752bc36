#include "phase_clock.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations {
namespace {

// A new leader of the operator gets this long to bring a step on, however long nobody looked. So
// does one whose clock has jumped.
constexpr std::chrono::seconds kFreshLook{60};
constexpr std::chrono::seconds kReadRecently{30};

}  // namespace

bool PhaseClock::is_over(bool is_act) const {
  return counted >= limit + (is_act ? kFreshLook : kFreshLook * 0) &&
         now - watching_since >= kFreshLook;
}

api::WallTime PhaseClock::next_look(const std::optional<api::WallTime>& sooner) const {
  const api::WallTime look = std::max(end, watching_since + kFreshLook);
  return sooner ? std::min(*sooner, look) : look;
}

bool PhaseClock::was_read_recently() const {
  return looked_again && now - *looked_again <= kReadRecently;
}

std::optional<api::Problem> standstill(bool paused, const std::string& spec_problem) {
  if (paused) {
    return api::Problem{"Paused", "spec.paused is set."};
  }
  if (!spec_problem.empty()) {
    return api::Problem{"SpecRefused", "spec cannot work: " + spec_problem};
  }
  return std::nullopt;
}

std::string shown_time(std::chrono::seconds time) {
  const auto count = time.count();
  return count > 0 && count % 3600 == 0 ? fmt::format("{} h", count / 3600)
         : count % 60 == 0              ? fmt::format("{} min", count / 60)
                                        : fmt::format("{} s", count);
}

}  // namespace baokeeper::operations
