// What docs/coroutines.md says of Asio, rows A1 to A6 and A9, asked of the Boost in use. A failure
// means that Asio has changed: correct the page, and look at what src/async does about that row.
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/experimental/awaitable_operators.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/version.hpp>
#include <gtest/gtest.h>

#include <stdexcept>
#include <utility>

namespace {

namespace asio = boost::asio;
using Task = asio::awaitable<void>;
constexpr auto kTerminal = asio::cancellation_type::terminal;

class Asio : public testing::Test {
 protected:
  void spawn(Task task) {
    auto finished = [this](const std::exception_ptr& thrown) {
      completed = true;
      threw = thrown != nullptr;
    };
    asio::co_spawn(context, std::move(task), asio::bind_cancellation_slot(signal.slot(), finished));
  }
  /// Runs what is ready, and says whether an exception left the reactor.
  bool turn_throws() {
    context.restart();
    try {
      context.poll();
    } catch (const boost::system::system_error&) {
      return true;
    }
    return false;
  }
  void emit_on_the_reactor(asio::cancellation_type type) {
    asio::post(context, [this, type] { signal.emit(type); });
    EXPECT_FALSE(turn_throws());
  }

  asio::cancellation_signal signal;
  asio::io_context context{1};
  asio::steady_timer never{context, asio::steady_timer::time_point::max()};
  bool completed = false;
  bool threw = false;
};

Task wait_for(asio::steady_timer* timer) { co_await timer->async_wait(asio::use_awaitable); }

Task cancel_itself(asio::cancellation_signal* signal) {
  signal->emit(kTerminal);
  co_return;
}

Task wait_again(asio::steady_timer* timer, bool throw_if_cancelled) {
  co_await asio::this_coro::throw_if_cancelled(throw_if_cancelled);
  bool cancelled = false;
  try {
    co_await wait_for(timer);
  } catch (const boost::system::system_error&) {
    cancelled = true;
  }
  EXPECT_TRUE(cancelled);
  co_await wait_for(timer);
}

Task fail() {
  co_await asio::this_coro::executor;
  throw std::runtime_error("failed");
}

Task fail_or_wait_for(asio::steady_timer* timer) {
  using asio::experimental::awaitable_operators::operator||;
  co_await (fail() || wait_for(timer));
}

TEST_F(Asio, A1ATaskThatIsCancelledAndEndsWithoutSuspendingLosesItsCompletion) {
  asio::post(context, [this] { spawn(cancel_itself(&signal)); });
  const bool lost = turn_throws();
  if (BOOST_VERSION < 108400 || BOOST_VERSION >= 108800) {  // those between were not tried
    EXPECT_EQ(lost, BOOST_VERSION < 108400);
  }
  EXPECT_EQ(completed, !lost);
}

TEST_F(Asio, A2ASignalFromOutsideTheReactorArrivesOnlyInALaterTurn) {
  spawn(wait_for(&never));
  EXPECT_FALSE(turn_throws());
  signal.emit(kTerminal);
  const bool still_waiting = never.cancel() == 1;
  if (BOOST_VERSION / 100 != 1082) {  // which was not tried
    EXPECT_EQ(still_waiting, BOOST_VERSION < 108200);
  }
  EXPECT_FALSE(turn_throws());
}

TEST_F(Asio, A3OnlyTerminalCancellationGetsThrough) {
  spawn(wait_for(&never));
  emit_on_the_reactor(asio::cancellation_type::partial | asio::cancellation_type::total);
  EXPECT_FALSE(completed);
  emit_on_the_reactor(kTerminal);
  EXPECT_TRUE(threw);
}

TEST_F(Asio, A4OnceCancelledEveryLaterAwaitThrows) {
  spawn(wait_again(&never, true));
  emit_on_the_reactor(kTerminal);
  EXPECT_TRUE(threw);
}

TEST_F(Asio, A5ASignalReachesOnlyAnOperationThatIsPending) {
  spawn(wait_again(&never, false));
  emit_on_the_reactor(kTerminal);
  EXPECT_FALSE(completed);
  emit_on_the_reactor(kTerminal);
  EXPECT_TRUE(threw);
}

TEST_F(Asio, A6OrWaitsForOneSuccess) {
  spawn(fail_or_wait_for(&never));
  EXPECT_FALSE(turn_throws());
  EXPECT_FALSE(completed);
  never.cancel();
  EXPECT_FALSE(turn_throws());
  EXPECT_TRUE(completed);
}

asio::awaitable<int> no_number() {
  co_await fail();
  co_return 1;
}

TEST_F(Asio, A9AFailedTaskCompletesWithADefaultConstructedResult) {
  int result = -1;
  asio::co_spawn(
      context, no_number(), [&result](const std::exception_ptr&, int got) { result = got; });
  EXPECT_FALSE(turn_throws());
  EXPECT_EQ(result, 0);
}

}  // namespace
