// Which cluster is looked at next: a queue of keys, each at most once, each with the time from
// which it may run. Pure; client-go's work queue in small. A key that runs is held back, however
// often it is added meanwhile, and comes again once it has finished. Events carry no content past
// here: whoever is woken reads the stores.
#pragma once

#include "baokeeper/base/cluster_key.hpp"

#include <array>
#include <chrono>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>

namespace baokeeper::runtime {

/// Why a cluster is looked at. Thousands of routine looks can be due at once: after a start, or
/// behind a slow API server. They must leave room for what has just happened to one cluster.
enum class Cause { News, Routine };

class Scheduler {
 public:
  /// The same type as async::TimePoint, named here so that this stays free of Asio.
  using TimePoint = std::chrono::time_point<std::chrono::steady_clock, std::chrono::nanoseconds>;

  /// At most `routine_slots` routine runs at once.
  explicit Scheduler(std::size_t routine_slots = SIZE_MAX) : routine_slots_(routine_slots) {}

  struct Started {
    ClusterKey key;
    TimePoint due;  // since when it could have run
    Cause cause;
  };

  /// `key` may run from `at` on. Of several times the earliest wins, and news wins over routine.
  /// True when it was not queued before.
  bool add(const ClusterKey& key, TimePoint at, Cause cause = Cause::News);
  /// Takes the key that has been due longest at `now` and may start, and marks it as running.
  std::optional<Started> pop(TimePoint now);
  /// The run of `key` has ended: what was added meanwhile may start. REQUIRES: pop() gave it.
  void finished(const ClusterKey& key);
  /// Takes `key` out of the queue; a run of it is not touched.
  void forget(const ClusterKey& key);

  /// When pop() can next give something; none when no key is queued, or a run has to end
  /// first. May have passed.
  std::optional<TimePoint> next() const;
  /// Keys that are due at `now`, held ones included.
  std::size_t depth(TimePoint now) const;
  std::size_t running() const { return running_.size(); }
  bool queued(const ClusterKey& key) const { return queued_.contains(key); }

 private:
  struct Place {
    TimePoint due;
    std::uint64_t sequence;  // first come, first served among equal times
    Cause cause;
    auto operator<=>(const Place&) const = default;
  };
  using Order = std::map<Place, ClusterKey>;

  Order& order_of(Cause cause) { return orders_.at(static_cast<std::size_t>(cause)); }
  /// The entry that is next of those that may start; null for none.
  const Order::value_type* first() const;

  std::map<ClusterKey, Place> queued_;
  std::array<Order, 2> orders_;  // the queued ones that do not run, by cause
  std::map<ClusterKey, Cause> running_;
  std::size_t routine_slots_;  // that are free
  std::uint64_t sequence_ = 0;
};

}  // namespace baokeeper::runtime
