#include "baokeeper/runtime/controller.hpp"

#include "coro.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <stdexcept>

namespace baokeeper::runtime {
namespace controller_test {

using namespace std::chrono_literals;
using async::TimePoint;
using testing::HasSubstr;
using testing::Not;

const ClusterKey kA{"ns", "a"};
const ClusterKey kB{"ns", "b"};
const ClusterKey kC{"ns", "c"};

/// A controller whose reconciliations take `takes` and answer what `answer` says.
class ControllerTest : public test::CoroTest {
 public:
  ControllerTest() { telemetry::capture(&lines); }
  ~ControllerTest() override { telemetry::capture(nullptr); }

  void start(std::size_t slots = 2) {
    ControllerOptions options;
    options.name = "workload";
    options.slots = slots;
    options.backoff.jitter = 0;
    controller.emplace(
        context,
        clock,
        metrics,
        std::move(options),
        [this](ClusterKey key) { return reconcile(std::move(key)); },
        [this] { return ready; });
    group.spawn("controller", controller->run());
  }

  async::Task<Result<Requeue>> reconcile(ClusterKey key) {
    struct Running {
      ControllerTest& test;
      ClusterKey key;
      Running(ControllerTest& owner, ClusterKey its_key) : test(owner), key(std::move(its_key)) {
        EXPECT_TRUE(test.running.insert(key).second) << "twice at once: " << key.text();
        test.most = std::max(test.most, test.running.size());
      }
      ~Running() { test.running.erase(key); }
    } const guard(*this, key);
    trace.push_back(key.name + "@" + std::to_string(elapsed()));
    ++runs[key];
    co_await clock.sleep_for(takes);
    if (on_run) {
      on_run(key);
    }
    co_return answer(key);
  }

  long elapsed() const {
    return std::chrono::duration_cast<std::chrono::seconds>(clock.now().time_since_epoch()).count();
  }

  telemetry::Metrics metrics;
  std::vector<std::string> lines;
  bool ready = true;
  async::Duration takes = 0s;
  std::function<Result<Requeue>(const ClusterKey&)> answer = [](const ClusterKey&) {
    return Requeue::done();
  };
  std::function<void(const ClusterKey&)> on_run;
  std::vector<std::string> trace;
  std::map<ClusterKey, int> runs;
  std::set<ClusterKey> running;
  std::size_t most = 0;
  std::optional<Controller> controller;
};

CORO_TEST_F(ControllerTest, RunsWhatIsEnqueuedOnceAndThenRests) {
  start();
  controller->enqueue(kA);
  controller->enqueue(kA);
  controller->enqueue(kB);
  co_await clock.sleep_for(1h);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0", "b@0"}));
}

CORO_TEST_F(ControllerTest, NeverMoreThanItsSlotsAndFirstComeFirstServed) {
  takes = 10s;
  start(2);
  for (const char* name : {"a", "b", "c", "d", "e"}) {
    controller->enqueue({"ns", name});
  }
  co_await clock.sleep_for(1h);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0", "b@0", "c@10", "d@10", "e@20"}));
  EXPECT_EQ(most, 2U);
}

CORO_TEST_F(ControllerTest, NeverTwoRunsOfOneClusterAndNoEventIsLost) {
  takes = 10s;
  start(4);
  controller->enqueue(kA);
  co_await clock.sleep_for(3s);
  controller->enqueue(kA);
  controller->enqueue(kA);
  co_await clock.sleep_for(1h);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0", "a@10"}));
  EXPECT_EQ(most, 1U);
}

CORO_TEST_F(ControllerTest, AHangingClusterCostsTheOthersOnlyItsSlot) {
  start(2);
  on_run = [this](const ClusterKey&) { takes = 0s; };
  takes = 24h;
  controller->enqueue(kA);
  co_await clock.sleep_for(1s);
  takes = 1s;
  for (int i = 0; i < 20; ++i) {
    controller->enqueue(kB);
    controller->enqueue(kC);
    co_await clock.sleep_for(5s);
  }
  EXPECT_EQ(runs[kB], 20);
  EXPECT_EQ(runs[kC], 20);
}

CORO_TEST_F(ControllerTest, ComesBackAfterTheTimeItAskedFor) {
  answer = [](const ClusterKey&) { return Requeue::after(5min); };
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(11min);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0", "a@300", "a@600"}));
}

CORO_TEST_F(ControllerTest, AnEventComesBeforeTheRequeueAndReplacesIt) {
  answer = [](const ClusterKey&) { return Requeue::after(5min); };
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(100s);
  controller->enqueue(kA);
  co_await clock.sleep_for(301s);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0", "a@100", "a@400"}));
}

CORO_TEST_F(ControllerTest, ErrorsBackOffForEachClusterAloneAndForgetOnSuccess) {
  bool broken = true;
  answer = [&broken](const ClusterKey& key) -> Result<Requeue> {
    if (key == kA && broken) {
      return make_error(ErrorKind::Unreachable, "no connection");
    }
    return Requeue::done();
  };
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(190s);
  EXPECT_EQ(trace,
            (std::vector<std::string>{
                "a@0", "a@1", "a@3", "a@7", "a@15", "a@31", "a@63", "a@123", "a@183"}));
  controller->enqueue(kB);
  co_await clock.sleep_for(1s);
  EXPECT_EQ(trace.back(), "b@190");
  broken = false;
  co_await clock.sleep_for(10min);
  EXPECT_EQ(trace.back(), "a@243");
  broken = true;
  trace.clear();
  controller->enqueue(kA);
  co_await clock.sleep_for(2s);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@791", "a@792"}));  // starts over at one second
}

CORO_TEST_F(ControllerTest, AClusterThatWakesItselfWhileItFailsIsHeldToOnceASecond) {
  answer = [](const ClusterKey&) -> Result<Requeue> {
    return make_error(ErrorKind::Conflict, "conflict");
  };
  on_run = [this](const ClusterKey& key) { controller->enqueue(key); };
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(60500ms);
  EXPECT_GE(runs[kA], 55);
  EXPECT_LE(runs[kA], 63);
}

CORO_TEST_F(ControllerTest, WhatOnlyAChangeCanCureIsNotHurried) {
  answer = [](const ClusterKey&) -> Result<Requeue> {
    return make_error(ErrorKind::Misconfigured, "no such class");
  };
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(301s);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0", "a@300"}));
  controller->enqueue(kA);
  co_await clock.sleep_for(2s);
  EXPECT_EQ(runs[kA], 3);  // a change is looked at all the same
}

CORO_TEST_F(ControllerTest, RetryAfterIsHonoured) {
  answer = [](const ClusterKey&) -> Result<Requeue> {
    auto error = make_error(ErrorKind::Throttled, "slow down");
    error.retry_after = 30s;
    return error;
  };
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(31s);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0", "a@30"}));
}

CORO_TEST_F(ControllerTest, ABugInOneReconciliationStaysThere) {
  answer = [](const ClusterKey& key) -> Result<Requeue> {
    if (key == kA) {
      throw std::out_of_range("a bug");
    }
    return Requeue::done();
  };
  start();
  controller->enqueue(kA);
  controller->enqueue(kB);
  co_await clock.sleep_for(2s);
  EXPECT_EQ(runs[kA], 2);
  EXPECT_EQ(runs[kB], 1);
  EXPECT_FALSE(group.failure());
  CO_ASSERT_FALSE(lines.empty());
  EXPECT_THAT(lines[0], HasSubstr("a bug"));
  EXPECT_THAT(metrics.text(), HasSubstr("reason=\"InternalError\"} 2"));
}

CORO_TEST_F(ControllerTest, WaitsUntilReady) {
  ready = false;
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(1h);
  EXPECT_EQ(runs[kA], 0);
  ready = true;
  controller->wake();
  co_await clock.sleep_for(1ms);
  EXPECT_EQ(runs[kA], 1);
}

CORO_TEST_F(ControllerTest, NoticesByItselfThatItIsReady) {
  ready = false;
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(500ms);
  ready = true;
  co_await clock.sleep_for(1s);
  EXPECT_EQ(runs[kA], 1);
  const auto sleeping = clock.waiting();
  EXPECT_EQ(sleeping, 0U);  // at rest it does not ask again
}

CORO_TEST_F(ControllerTest, StopCancelsWhatRunsAndStartsNothingMore) {
  takes = 1h;
  start(1);
  controller->enqueue(kA);
  controller->enqueue(kB);
  co_await clock.sleep_for(1s);
  EXPECT_EQ(controller->running(), 1U);
  controller->stop();
  co_await group.join();
  EXPECT_TRUE(running.empty());
  EXPECT_EQ(controller->running(), 0U);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0"}));
  EXPECT_EQ(elapsed(), 1);
  controller->enqueue(kC);
  co_await clock.sleep_for(1s);
  EXPECT_EQ(runs[kC], 0);
  EXPECT_TRUE(lines.empty()) << lines[0];  // an interrupted run is no error
}

CORO_TEST_F(ControllerTest, CancellationJoinsTheRuns) {
  takes = 1h;
  start();
  controller->enqueue(kA);
  controller->enqueue(kB);
  co_await clock.sleep_for(1s);
  co_await group.close();
  EXPECT_TRUE(running.empty());
  EXPECT_FALSE(group.failure());
}

CORO_TEST_F(ControllerTest, CountsWhatControllerRuntimeCounts) {
  int turn = 0;
  answer = [&turn](const ClusterKey&) -> Result<Requeue> {
    switch (++turn) {
      case 1:
        return Requeue::after(1min);
      case 2:
        return Requeue::after(0s);
      case 3:
        return make_error(ErrorKind::Sealed, "sealed", Reason::from_text("GreenSealed"));
      default:
        return Requeue::done();
    }
  };
  start();
  EXPECT_THAT(
      metrics.text(),
      HasSubstr(
          "controller_runtime_reconcile_total{controller=\"workload\",result=\"requeue\"} 0\n"));
  takes = 2s;
  controller->enqueue(kA);
  co_await clock.sleep_for(1s);
  EXPECT_THAT(metrics.text(),
              HasSubstr("controller_runtime_active_workers{controller=\"workload\"} 1\n"));
  co_await clock.sleep_for(1h);
  const auto text = metrics.text();
  for (const char* line :
       {"controller_runtime_reconcile_total{controller=\"workload\",result=\"success\"} 1\n",
        "controller_runtime_reconcile_total{controller=\"workload\",result=\"requeue_after\"} 1\n",
        "controller_runtime_reconcile_total{controller=\"workload\",result=\"requeue\"} 1\n",
        "controller_runtime_reconcile_total{controller=\"workload\",result=\"error\"} 1\n",
        "controller_runtime_reconcile_errors_total{controller=\"workload\"} 1\n",
        "controller_runtime_reconcile_time_seconds_count{controller=\"workload\"} 4\n",
        "controller_runtime_reconcile_time_seconds_sum{controller=\"workload\"} 8\n",
        "controller_runtime_active_workers{controller=\"workload\"} 0\n",
        "workqueue_adds_total{name=\"workload\",controller=\"workload\"} 4\n",
        "workqueue_retries_total{name=\"workload\",controller=\"workload\"} 1\n",
        "workqueue_depth{name=\"workload\",controller=\"workload\"} 0\n",
        "reason=\"GreenSealed\"} 1\n",
        "openbao_reconcile_duration_seconds_count{namespace=\"ns\",name=\"a\",controller="
        "\"workload\"} 4\n"}) {
    EXPECT_THAT(text, HasSubstr(line));
  }
}

CORO_TEST_F(ControllerTest, AClusterThatIsGoneLeavesNothing) {
  bool gone = false;
  answer = [&gone](const ClusterKey&) -> Result<Requeue> {
    if (gone) {
      return Requeue::gone();
    }
    return make_error(ErrorKind::Timeout, "late");
  };
  start();
  controller->enqueue(kA);
  co_await clock.sleep_for(10s);
  EXPECT_THAT(metrics.text(), HasSubstr("name=\"a\""));
  gone = true;
  co_await clock.sleep_for(1h);
  EXPECT_EQ(runs[kA], 5);
  EXPECT_THAT(metrics.text(), Not(HasSubstr("name=\"a\"")));
}

CORO_TEST_F(ControllerTest, AThousandClustersAllGetTheirTurn) {
  takes = 1s;
  start(10);
  for (int i = 0; i < 1000; ++i) {
    controller->enqueue({"ns", std::to_string(i)});
  }
  co_await clock.sleep_for(101s);
  EXPECT_EQ(runs.size(), 1000U);
  EXPECT_EQ(most, 10U);
}

CORO_TEST_F(ControllerTest, NewsDoesNotWaitBehindRoutineLooks) {
  takes = 12s;
  start(4);
  for (int i = 0; i < 100; ++i) {
    controller->enqueue({"ns", "routine-" + std::to_string(i)}, Cause::Routine);
  }
  controller->enqueue(kA, Cause::Routine);
  co_await clock.sleep_for(1s);
  controller->enqueue(kA);
  co_await clock.sleep_for(1s);
  EXPECT_EQ(trace, (std::vector<std::string>{"routine-0@0", "routine-1@0", "a@1"}));
  co_await clock.sleep_for(1h);
  EXPECT_EQ(trace.size(), 101U);
  EXPECT_THAT(metrics.text(),
              HasSubstr("workqueue_depth{name=\"workload\",controller=\"workload\"} 0\n"));
}

CORO_TEST_F(ControllerTest, ALookAfterMinutesIsRoutine) {
  takes = 12s;
  answer = [](const ClusterKey&) { return Requeue::after(5min); };
  start(2);
  controller->enqueue(kA);
  controller->enqueue(kB);
  co_await clock.sleep_for(6min);
  EXPECT_EQ(trace, (std::vector<std::string>{"a@0", "b@0", "a@312", "b@324"}));
}

CORO_TEST_F(ControllerTest, NewsDoesNotWaitBehindLooksAtPodsThatDoNotStart) {
  takes = 12s;
  answer = [](const ClusterKey& key) { return key == kA ? Requeue::done() : Requeue::after(20s); };
  start(4);
  for (int i = 0; i < 100; ++i) {
    controller->enqueue({"ns", "waiting-" + std::to_string(i)});
  }
  co_await clock.sleep_for(10min);
  controller->enqueue(kA);
  co_await clock.sleep_for(1s);
  EXPECT_THAT(trace, testing::Contains("a@600"));
}

}  // namespace controller_test
}  // namespace baokeeper::runtime
