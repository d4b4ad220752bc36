#include "baokeeper/async/deadline.hpp"

#include "baokeeper/async/cancellation.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/experimental/parallel_group.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/system/system_error.hpp>

#include <exception>

namespace baokeeper::async::detail {
namespace {

/// Runs `operation` so that its end is always told: Asio 1.26 loses the completion of a child that
/// was cancelled and then finishes without suspending once more, unless throwing on cancellation is
/// switched off as its last step.
Task<void> told(Task<void> operation) {
  std::exception_ptr thrown;
  try {
    co_await std::move(operation);
  } catch (...) {
    thrown = std::current_exception();
  }
  co_await boost::asio::this_coro::throw_if_cancelled(false);
  if (thrown) {
    std::rethrow_exception(thrown);
  }
}

Task<void> wait_until(Clock& clock, TimePoint deadline) { co_await clock.reach(deadline); }

}  // namespace

// A parallel group with wait_for_one() and never `||`: that one waits the timer out when the
// operation throws.
Task<Race> race(Clock& clock, TimePoint deadline, Task<void> operation) {
  namespace asio = boost::asio;
  namespace experimental = boost::asio::experimental;
  const auto executor = co_await asio::this_coro::executor;
  auto both = experimental::make_parallel_group(
      asio::co_spawn(executor, told(std::move(operation)), asio::deferred),
      asio::co_spawn(executor, told(wait_until(clock, deadline)), asio::deferred));
  auto outcome = co_await both.async_wait(experimental::wait_for_one(), asio::use_awaitable);
  // Tuple: completion order, exception of the operation, exception of the sleep.
  const bool deadline_first = std::get<0>(outcome)[0] == 1;
  const std::exception_ptr thrown = std::get<1>(outcome);
  const auto state = co_await asio::this_coro::cancellation_state;
  if (state.cancelled() != asio::cancellation_type::none) {
    throw boost::system::system_error(asio::error::operation_aborted);
  }
  const bool broken_off = thrown && deadline_first && is_cancellation(thrown);
  if (thrown && !broken_off) {
    std::rethrow_exception(thrown);
  }
  co_return Race{deadline_first, broken_off};
}

Error deadline_passed() { return make_error(ErrorKind::Timeout, "no answer came in time"); }

}  // namespace baokeeper::async::detail
