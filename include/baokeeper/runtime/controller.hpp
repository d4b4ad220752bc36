// Runs a reconcile coroutine for each cluster that asks for it: at most `slots` at once, never two
// for one cluster, in the order in which they became due, with a backoff of its own for each
// cluster that fails. Routine looks get half of the slots at most. Starts nothing until `ready`
// (leader, stores synced). One cluster's error, or bug, costs the others nothing but the slot while
// it lasts. Lifetime: outlives its run(); clock, metrics and whatever `reconcile` uses outlive it.
// Reactor thread only.
#pragma once

#include "baokeeper/async/backoff.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/notify.hpp"
#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/cluster_key.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/runtime/scheduler.hpp"
#include "baokeeper/telemetry/metrics.hpp"

#include <boost/asio/io_context.hpp>

#include <functional>
#include <map>
#include <optional>
#include <string>

namespace baokeeper::runtime {

/// What a reconciliation that went well asks for.
class Requeue {
 public:
  enum class Kind { Done, After, Gone };

  /// Nothing until something changes. (Also what a default Requeue says.)
  static Requeue done() { return {}; }
  /// Once more after `delay`, or earlier when something changes. 0 is "again, after all who wait
  /// now".
  static Requeue after(async::Duration delay) { return {Kind::After, delay}; }
  /// The cluster no longer exists: whatever is kept for it, its metrics too, is dropped.
  static Requeue gone() { return {Kind::Gone, {}}; }

  Requeue() = default;
  Kind kind() const { return kind_; }
  async::Duration delay() const { return delay_; }

 private:
  Requeue(Kind kind, async::Duration delay) : kind_(kind), delay_(delay) {}
  Kind kind_ = Kind::Done;
  async::Duration delay_{};
};

struct ControllerOptions {
  std::string name;       // label of metrics and log lines
  std::size_t slots = 2;  // reconciliations at once
  async::BackoffPolicy backoff{.first = std::chrono::seconds{1},
                               .limit = std::chrono::seconds{60},
                               .calm = async::Duration::max()};
  /// After an error that only a change can cure (Misconfigured, Invalid): a look now and then
  /// instead of a backoff.
  async::Duration incurable_retry = std::chrono::minutes{5};
  std::uint64_t seed = 1;  // of the jitter
};

class Controller {
 public:
  using Reconcile = std::function<async::Task<Result<Requeue>>(ClusterKey)>;

  /// `ready` is asked before each start. Call wake() when its answer may have become true; it is
  /// also asked again by itself, ever more rarely, up to every 5 s.
  Controller(boost::asio::io_context& context,
             async::Clock& clock,
             telemetry::Metrics& metrics,
             ControllerOptions options,
             Reconcile reconcile,
             std::function<bool()> ready);

  /// Something about `key` changed: reconcile it as soon as a slot is free. After two failures in a
  /// row at most once a second.
  void enqueue(const ClusterKey& key, Cause cause = Cause::News);
  /// The same, from `at` on.
  void enqueue(const ClusterKey& key, async::TimePoint at, Cause cause = Cause::News);
  /// ready() may have changed its answer.
  void wake();
  /// Starts nothing more and cancels what runs: on losing leadership, before anything else. Final.
  /// run() then ends by itself.
  void stop();

  /// Works until stop() or cancellation, then ends after the last reconciliation has.
  async::Task<void> run();

  std::size_t running() const { return scheduler_.running(); }
  /// How many reconciliations were ever started.
  std::uint64_t started() const { return started_; }

 private:
  async::Task<void> dispatch();
  async::TimePoint start_due();
  async::Task<void> reconcile_one(ClusterKey key, Cause cause);
  void settle(const ClusterKey& key,
              Cause cause,
              const Result<Requeue>& result,
              async::TimePoint started);
  void settle_error(const ClusterKey& key, Cause cause, const Error& error);
  void count(const std::string& result);
  void show_queue();

  async::Clock& clock_;
  telemetry::Metrics& metrics_;
  ControllerOptions options_;
  Reconcile reconcile_;
  std::function<bool()> ready_;
  Scheduler scheduler_;
  struct Failing {
    async::Backoff backoff;
    async::TimePoint last{};  // when the last failed run ended
  };
  std::map<ClusterKey, Failing> failing_;
  async::Backoff asking_;  // between two questions to ready()
  std::uint64_t started_ = 0;
  double shown_depth_ = 0;
  double shown_running_ = 0;
  double turns_since_count_ = 0;
  bool changed_ = false;
  bool stopped_ = false;
  async::Notify wake_;
  async::TaskGroup runs_;
};

}  // namespace baokeeper::runtime
