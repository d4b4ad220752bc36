#include "baokeeper/runtime/scheduler.hpp"

#include <algorithm>
#include <cassert>

namespace baokeeper::runtime {

bool Scheduler::add(const ClusterKey& key, TimePoint at, Cause cause) {
  const auto [found, is_new] = queued_.try_emplace(key, Place{at, sequence_ + 1, cause});
  Place& place = found->second;
  if (is_new) {
    ++sequence_;
  } else if (at >= place.due && cause >= place.cause) {
    return false;
  } else {
    order_of(place.cause).erase(place);
    place.due = std::min(place.due, at);
    place.cause = std::min(place.cause, cause);
  }
  if (!running_.contains(key)) {
    order_of(place.cause).emplace(place, key);
  }
  return is_new;
}

const Scheduler::Order::value_type* Scheduler::first() const {
  const auto& [news, routine] = orders_;
  if (routine_slots_ > 0 && !routine.empty() &&
      (news.empty() || routine.begin()->first < news.begin()->first)) {
    return &*routine.begin();
  }
  return news.empty() ? nullptr : &*news.begin();
}

std::optional<Scheduler::Started> Scheduler::pop(TimePoint now) {
  const auto* const next = first();
  if (next == nullptr || next->first.due > now) {
    return std::nullopt;
  }
  Started started{next->second, next->first.due, next->first.cause};
  forget(started.key);
  running_.emplace(started.key, started.cause);
  routine_slots_ -= started.cause == Cause::Routine ? 1 : 0;
  return started;
}

void Scheduler::finished(const ClusterKey& key) {
  const auto run = running_.extract(key);
  assert(run);
  routine_slots_ += run.mapped() == Cause::Routine ? 1 : 0;
  const auto found = queued_.find(key);
  if (found != queued_.end()) {
    order_of(found->second.cause).emplace(found->second, key);
  }
}

void Scheduler::forget(const ClusterKey& key) {
  const auto found = queued_.find(key);
  if (found != queued_.end()) {
    order_of(found->second.cause).erase(found->second);
    queued_.erase(found);
  }
}

std::optional<Scheduler::TimePoint> Scheduler::next() const {
  const auto* const next = first();
  return next == nullptr ? std::nullopt : std::optional(next->first.due);
}

std::size_t Scheduler::depth(TimePoint now) const {
  std::size_t due = 0;
  for (const auto& order : orders_) {
    for (auto one = order.begin(); one != order.end() && one->first.due <= now; ++one) {
      ++due;
    }
  }
  return due + static_cast<std::size_t>(std::ranges::count_if(running_, [&](const auto& run) {
           const auto held = queued_.find(run.first);
           return held != queued_.end() && held->second.due <= now;
         }));
}

}  // namespace baokeeper::runtime
