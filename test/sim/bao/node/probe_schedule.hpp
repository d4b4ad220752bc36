// When a kubelet probe would notice a change: probes run at fixed times, so a condition flips later
// than what it shows. Pure.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/kube/object.hpp"

#include <algorithm>
#include <string_view>

namespace baokeeper::sim {

struct ProbeSchedule {
  async::TimePoint first{};
  async::Duration period = std::chrono::seconds{10};
  std::int64_t failures = 3;

  /// The schedule of `container`'s probe ("readinessProbe"), counted from the container's start.
  static ProbeSchedule of(const kube::Object& container,
                          std::string_view probe,
                          async::TimePoint started) {
    ProbeSchedule schedule;
    const auto delay = kube::number_at(container, {probe, "initialDelaySeconds"});
    schedule.first = started + std::chrono::seconds(delay);
    schedule.period = std::chrono::seconds(
        std::max<std::int64_t>(1, kube::number_at(container, {probe, "periodSeconds"}, 10)));
    schedule.failures = kube::number_at(container, {probe, "failureThreshold"}, 3);
    return schedule;
  }

  /// The first probe at or after `when`.
  async::TimePoint next(async::TimePoint when) const {
    if (when <= first) {
      return first;
    }
    const auto late = when - first;
    return first + (late + period - async::Duration{1}) / period * period;
  }
  /// When a success that began at `since` shows.
  async::TimePoint passes(async::TimePoint since) const { return next(since); }
  /// When a failure that began at `since` shows.
  async::TimePoint fails(async::TimePoint since) const {
    return next(since) + (failures - 1) * period;
  }
};

}  // namespace baokeeper::sim
