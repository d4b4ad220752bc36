// The time a probe has left, as a timer in the kernel: every wait ends with it, and nothing reads a
// clock.
#pragma once

#include "descriptor.hpp"

#include <chrono>
#include <poll.h>
#include <sys/timerfd.h>

namespace baokeeper::pod {

class Countdown {
 public:
  /// `interruption`: while that descriptor is readable, wait() waits no longer. REQUIRES: time > 0
  explicit Countdown(std::chrono::milliseconds time, int interruption = -1)
      : timer_(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC)), interruption_(interruption) {
    itimerspec once{};
    once.it_value.tv_sec = time.count() / 1000;
    once.it_value.tv_nsec = time.count() % 1000 * 1'000'000;
    ::timerfd_settime(timer_.get(), 0, &once, nullptr);
  }

  /// Waits until `fd` (negative: nothing) has one of `events`. False when the time is over first.
  bool wait(int fd, short events) const {
    for (;;) {
      pollfd waiting[] = {{fd, events, 0}, {timer_.get(), POLLIN, 0}, {interruption_, POLLIN, 0}};
      if (::poll(waiting, 3, -1) < 0 && errno == EINTR) {
        continue;
      }
      return waiting[0].revents != 0;
    }
  }
  bool over() const {
    pollfd timer{timer_.get(), POLLIN, 0};
    return ::poll(&timer, 1, 0) == 1;
  }

  /// Readable once the time is over.
  int descriptor() const { return timer_.get(); }

 private:
  Descriptor timer_;
  int interruption_;
};

}  // namespace baokeeper::pod
