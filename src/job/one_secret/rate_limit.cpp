#include "rate_limit.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::job {
namespace {

async::Task<Result<bao::Answer>> send_until_admitted(async::Clock& clock,
                                                     SendRequest send,
                                                     bao::Request request) {
  constexpr int kTooManyRequests = 429;
  constexpr std::chrono::minutes kLongestThrottling{5};
  constexpr std::chrono::milliseconds kFirstPause{250};
  constexpr std::chrono::milliseconds kLongestPause{5000};
  const auto deadline = clock.now() + kLongestThrottling;
  for (auto pause = kFirstPause;; pause = std::min(2 * pause, kLongestPause)) {
    auto answer = co_await send(request);
    if (!answer.ok() || answer->status != kTooManyRequests || clock.now() >= deadline) {
      co_return answer;
    }
    co_await clock.sleep_for(pause);
  }
}

}  // namespace

SendRequest within_rate_limits(async::Clock& clock, SendRequest send) {
  return [&clock, send = std::move(send)](bao::Request request) {
    return send_until_admitted(clock, send, std::move(request));
  };
}

}  // namespace baokeeper::job
