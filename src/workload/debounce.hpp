// Named timers that say whether something has stayed the same for long enough. They delay the
// report of a problem, limit a wait, or hold back a status write. A restart of the operator starts
// them again. Pure: the caller passes the time. Lifetime: a member of Memory.
#pragma once

#include "baokeeper/async/clock.hpp"

#include <map>
#include <string>

namespace baokeeper::workload {

class Debounce {
 public:
  struct State {
    bool fired = false;
    async::Duration remaining{};  // above zero: ask again after this time
  };

  /// Fires once `subject` has stayed the same for `delay`. An empty subject resets the timer.
  /// A timer that starts with `already_fired` continues one that was lost: it counts as fired
  /// whatever the subject, until it fires by itself or is reset.
  State update(std::string_view key,
               std::string_view subject,
               async::Duration delay,
               async::TimePoint now,
               bool already_fired = false);
  void reset(std::string_view key);
  bool is_running(std::string_view key) const { return timers_.contains(key); }
  /// True at the first call since the timer started, for a repair that is tried only once.
  bool first_attempt(std::string_view key);

 private:
  struct Timer {
    std::string subject;
    async::TimePoint since;
    bool continues = false;
    bool attempted = false;
  };
  std::map<std::string, Timer, std::less<>> timers_;
};

}  // namespace baokeeper::workload
