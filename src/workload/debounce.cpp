#include "debounce.hpp"

#include <utility>

namespace baokeeper::workload {

Debounce::State Debounce::update(std::string_view key,
                                 std::string_view subject,
                                 async::Duration delay,
                                 async::TimePoint now,
                                 bool already_fired) {
  if (subject.empty()) {
    reset(key);
    return {};
  }
  Timer& timer =
      timers_.try_emplace(std::string(key), Timer{std::string(subject), now, already_fired})
          .first->second;
  timer.continues = timer.continues && now - timer.since < delay;
  if (timer.subject != subject) {
    timer = {std::string(subject), now, timer.continues, timer.continues && timer.attempted};
  }
  if (timer.continues || now - timer.since >= delay) {
    return {.fired = true};
  }
  return {.remaining = timer.since + delay - now};
}

void Debounce::reset(std::string_view key) {
  if (const auto timer = timers_.find(key); timer != timers_.end()) {
    timers_.erase(timer);
  }
}

bool Debounce::first_attempt(std::string_view key) {
  const auto timer = timers_.find(key);
  return timer != timers_.end() && !std::exchange(timer->second.attempted, true);
}

}  // namespace baokeeper::workload
