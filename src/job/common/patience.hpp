// Asking again what may be asked again: a few times, with a pause.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/base/result.hpp"

namespace baokeeper::job {

/// A minute: an API server that restarts is away for longer than an election takes.
inline constexpr int kTriesAtApiServer = 30;

/// The answer of `ask`, which gives a Task<Result<T>>, or of its repetitions after errors that may
/// pass by themselves. For calls without an effect that would count twice.
template <class Ask>
auto patiently(async::Clock& clock, Ask ask, int tries = 3) -> decltype(ask()) {
  constexpr std::chrono::seconds kPause{2};
  for (int left = tries - 1;; --left) {
    auto asking = ask();
    auto answer = co_await std::move(asking);
    if (answer.ok() || left == 0 || !is_transient(answer.error().kind)) {
      co_return answer;
    }
    co_await clock.sleep_for(kPause);
  }
}

}  // namespace baokeeper::job
