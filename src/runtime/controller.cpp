#include "baokeeper/runtime/controller.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <algorithm>
#include <exception>

namespace baokeeper::runtime {
namespace {

using async::TimePoint;

/// A look that waits this long is no longer part of what had happened. Pods that do not start are
/// looked at every 20 s: hundreds of such looks must not take the slots of news.
constexpr std::chrono::seconds kRoutineFrom{10};

double seconds(async::Duration duration) { return std::chrono::duration<double>(duration).count(); }

/// The Error that stands for an exception which is no cancellation: a bug, confined to its cluster.
Error error_of(const std::exception_ptr& thrown) {
  try {
    std::rethrow_exception(thrown);
  } catch (const std::exception& exception) {
    return make_error(ErrorKind::Internal, exception.what());
  } catch (...) {
    return make_error(ErrorKind::Internal, "an exception of unknown type");
  }
}

}  // namespace

Controller::Controller(boost::asio::io_context& context,
                       async::Clock& clock,
                       telemetry::Metrics& metrics,
                       ControllerOptions options,
                       Reconcile reconcile,
                       std::function<bool()> ready)
    : clock_(clock),
      metrics_(metrics),
      options_(std::move(options)),
      reconcile_(std::move(reconcile)),
      ready_(std::move(ready)),
      scheduler_((options_.slots + 1) / 2),
      asking_({.first = std::chrono::milliseconds{50},
               .limit = std::chrono::seconds{5},
               .jitter = 0,
               .calm = async::Duration::max()}),
      wake_(context),
      runs_(context) {
  for (const char* result : {"success", "requeue_after", "requeue", "error"}) {
    metrics_.add("controller_runtime_reconcile_total", {options_.name, result}, 0);
  }
  metrics_.add("controller_runtime_reconcile_errors_total", {options_.name}, 0);
  metrics_.add("workqueue_adds_total", {options_.name, options_.name}, 0);
  metrics_.add("workqueue_retries_total", {options_.name, options_.name}, 0);
  metrics_.add("controller_runtime_max_concurrent_reconciles",
               {options_.name},
               static_cast<double>(options_.slots));
  show_queue();
  runs_.on_failure([this](const std::string&) { stop(); });
}

void Controller::enqueue(const ClusterKey& key, Cause cause) { enqueue(key, clock_.now(), cause); }

void Controller::enqueue(const ClusterKey& key, TimePoint at, Cause cause) {
  const auto failing = failing_.find(key);
  if (failing != failing_.end() && failing->second.backoff.attempts() >= 2) {
    // A cluster that keeps failing may itself cause the events that wake it.
    at = std::max(at, failing->second.last + options_.backoff.first);
  }
  if (scheduler_.add(key, at, cause)) {
    metrics_.add("workqueue_adds_total", {options_.name, options_.name});
  }
  wake();  // the first lists end soon after their last object, and nobody tells of that
}

void Controller::wake() {
  asking_.reset();
  changed_ = true;
  wake_.notify_all();
}

void Controller::stop() {
  stopped_ = true;
  runs_.cancel();
  wake();
}

async::Task<void> Controller::run() {
  auto dispatching = dispatch();
  co_await runs_.close_after(std::move(dispatching));
  if (const auto failure = runs_.failure()) {
    std::rethrow_exception(failure);  // not a reconciliation's error but one of ours
  }
}

async::Task<void> Controller::dispatch() {
  while (!stopped_) {
    changed_ = false;
    const TimePoint until = start_due();
    while (!changed_ && clock_.now() < until) {
      if (until == TimePoint::max()) {
        co_await wake_.wait();
      } else {
        (void)co_await wake_.wait_until(clock_, until);
      }
    }
  }
}

/// Starts what is due, as far as there are slots. Gives the time at which there may be more to
/// start without anybody waking us.
TimePoint Controller::start_due() {
  const TimePoint now = clock_.now();
  TimePoint until = TimePoint::max();
  while (scheduler_.running() < options_.slots) {
    const auto next = scheduler_.next();
    if (!next || *next > now) {
      until = next.value_or(TimePoint::max());
      break;
    }
    if (!ready_()) {
      until = now + asking_.next(now);
      break;
    }
    asking_.reset();
    const auto started = scheduler_.pop(now);
    metrics_.observe("workqueue_queue_duration_seconds",
                     {options_.name, options_.name},
                     seconds(now - started->due));
    ++started_;
    runs_.spawn(options_.name + " " + started->key.text(),
                reconcile_one(started->key, started->cause));
  }
  show_queue();
  return until;
}

async::Task<void> Controller::reconcile_one(ClusterKey key, Cause cause) {
  const TimePoint started = clock_.now();
  Result<Requeue> result;
  std::exception_ptr thrown;
  try {
    auto reconciliation = reconcile_(key);
    result = co_await std::move(reconciliation);
  } catch (...) {
    thrown = std::current_exception();
  }
  scheduler_.finished(key);
  changed_ = true;
  wake_.notify_all();
  if (runs_.cancelled()) {
    if (thrown) {
      std::rethrow_exception(thrown);
    }
    co_return;  // its Result, if any, only tells that it was interrupted
  }
  if (thrown) {
    result = error_of(thrown);
  }
  settle(key, cause, result, started);
}

void Controller::settle(const ClusterKey& key,
                        Cause cause,
                        const Result<Requeue>& result,
                        TimePoint started) {
  const TimePoint now = clock_.now();
  const double took = seconds(now - started);
  metrics_.observe("controller_runtime_reconcile_time_seconds", {options_.name}, took);
  metrics_.observe("workqueue_work_duration_seconds", {options_.name, options_.name}, took);
  if (result.ok() && result->kind() == Requeue::Kind::Gone) {
    failing_.erase(key);
    scheduler_.forget(key);
    metrics_.drop_cluster(key.namespace_, key.name);
    count("success");
    return;
  }
  metrics_.observe(
      "openbao_reconcile_duration_seconds", {key.namespace_, key.name, options_.name}, took);
  if (!result.ok()) {
    settle_error(key, cause, result.error());
    return;
  }
  failing_.erase(key);
  if (result->kind() == Requeue::Kind::Done) {
    count("success");
  } else {
    count(result->delay() > async::Duration::zero() ? "requeue_after" : "requeue");
    enqueue(key, now + result->delay(), result->delay() < kRoutineFrom ? cause : Cause::Routine);
  }
}

void Controller::settle_error(const ClusterKey& key, Cause cause, const Error& error) {
  const TimePoint now = clock_.now();
  const auto seed = fnv1a(key.text(), options_.seed);
  const auto found =
      failing_.try_emplace(key, Failing{async::Backoff{options_.backoff, seed}}).first;
  found->second.last = now;
  async::Duration delay = found->second.backoff.next(now);
  if (error.kind == ErrorKind::Misconfigured || error.kind == ErrorKind::Invalid) {
    delay = options_.incurable_retry;
  }
  if (error.retry_after) {
    delay = std::max<async::Duration>(delay, *error.retry_after);
  }
  if (found->second.backoff.attempts() >= 2 && scheduler_.queued(key)) {
    // Woken meanwhile, perhaps by its own writes: not at once again.
    scheduler_.forget(key);
    enqueue(key, now);
  }
  count("error");
  metrics_.add("controller_runtime_reconcile_errors_total", {options_.name});
  metrics_.add("openbao_reconcile_errors_total",
               {key.namespace_, key.name, options_.name, error.shown_reason()});
  metrics_.add("workqueue_retries_total", {options_.name, options_.name});
  telemetry::log(
      error.kind == ErrorKind::Internal ? telemetry::Level::Error : telemetry::Level::Warning,
      "reconciliation failed",
      {{"controller", options_.name},
       {"cluster_namespace", key.namespace_},
       {"cluster_name", key.name},
       {"reason", error.shown_reason()},
       {"error", error.message},
       {"attempt", std::to_string(found->second.backoff.attempts())},
       {"retry_in_seconds", std::to_string(static_cast<long>(seconds(delay)))}});
  enqueue(key, now + delay, delay < kRoutineFrom ? cause : Cause::Routine);
}

void Controller::count(const std::string& result) {
  metrics_.add("controller_runtime_reconcile_total", {options_.name, result});
}

/// As differences, because the controllers of several namespaces share a series.
void Controller::show_queue() {
  // Counting walks through all that are due: of 10,000 it is done at every 1000th turn.
  constexpr double kWalkOfATurn = 10;
  double depth = shown_depth_;
  const bool idle =
      scheduler_.running() == 0 && scheduler_.next().value_or(TimePoint::max()) > clock_.now();
  if (++turns_since_count_ * kWalkOfATurn >= shown_depth_ || idle) {
    turns_since_count_ = 0;
    depth = static_cast<double>(scheduler_.depth(clock_.now()));
  }
  const auto running = static_cast<double>(scheduler_.running());
  metrics_.add("workqueue_depth", {options_.name, options_.name}, depth - shown_depth_);
  metrics_.add("controller_runtime_active_workers", {options_.name}, running - shown_running_);
  shown_depth_ = depth;
  shown_running_ = running;
}

}  // namespace baokeeper::runtime
