// Events (events.k8s.io/v1) about what the operator does. Recording never blocks and never fails:
// equal Events become one series, what is too many is dropped and counted, and an API server that
// does not answer delays nobody but the next Event. Lifetime: outlives its run(); the Api and Clock
// outlive it. Reactor thread only.
#pragma once

#include "baokeeper/async/backoff.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/notify.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/kube/event_budget.hpp"

#include <boost/asio/io_context.hpp>

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <tuple>

namespace baokeeper::kube {

struct EventNote {
  Ref regarding;
  std::string regarding_uid;
  bool warning = false;
  Reason reason;
  std::string action;  // CamelCase: what was being done
  std::string note;    // a sentence without secrets; cut at 1 KiB

  auto key() const { return std::tie(regarding, regarding_uid, warning, reason, action, note); }
  bool operator<(const EventNote& other) const { return key() < other.key(); }
};

class EventRecorder {
 public:
  /// `reporting_instance`: this pod's name.
  EventRecorder(boost::asio::io_context& context,
                Api& api,
                async::Clock& clock,
                std::string reporting_instance);

  /// Takes an Event, to be written soon. One equal to an Event of the last 15 minutes counts into
  /// its series, which `kubectl get events` shows as seen just now; once its object has used up its
  /// budget that is written every 5 minutes.
  void record(EventNote note);
  /// The object was deleted, so its Events will not repeat. Those that still wait are written.
  void forget(const Ref& regarding);
  /// Writes what was recorded, for ever; spawn it in a TaskGroup.
  async::Task<void> run();
  /// Takes nothing more and completes when everything is written, or after one second. Call it
  /// before run() is cancelled.
  async::Task<void> close();

  /// Events lost: too many of one object, too many at once, or refused by the API server.
  std::uint64_t dropped() const { return dropped_; }

 private:
  struct Series {
    std::string name;  // of the Event object
    async::WallTime first;
    async::WallTime last;
    async::TimePoint last_recorded;
    async::TimePoint last_written;
    std::uint64_t count = 1;
    std::uint64_t written = 0;  // of `count`; 0: the Event does not exist yet
    bool at_once = false;       // the rest of `count` need not wait
  };
  using AllSeries = std::map<EventNote, Series>;

  AllSeries::iterator next_due(async::TimePoint now);
  async::TimePoint next_time() const;
  bool is_pending() const;
  void forget_finished();
  async::Task<void> write(EventNote note);
  void settle(const EventNote& note, std::uint64_t count, const Result<Object>& answer);
  Object event_of(const EventNote& note, const Series& series) const;
  void drop(std::string_view why, const EventNote& note, const Error* error);

  Api& api_;
  async::Clock& clock_;
  const std::string reporting_instance_;
  AllSeries series_;
  std::deque<EventNote> fresh_;  // not yet created, in order
  EventBudget budget_;
  async::Backoff backoff_;
  async::TimePoint hold_until_{};  // after a failure
  unsigned failures_ = 0;          // of the Event being written
  bool closing_ = false;
  std::uint64_t dropped_ = 0;
  std::uint64_t created_ = 0;
  async::Notify wake_;
  async::Notify drained_;
};

}  // namespace baokeeper::kube
