#include "history.hpp"

#include "baokeeper/api/warnings/warnings.hpp"
#include "baokeeper/base/duration.hpp"

#include <algorithm>

namespace baokeeper::operations::warnings {
namespace {

constexpr double kIntervalSeconds = 10;  // fixed in OpenBao
constexpr std::size_t kMostSources = 8;
constexpr std::chrono::days kLongestHistory{14};

std::int64_t whole_number(double value) {
  constexpr double kMost = 1e15;
  return static_cast<std::int64_t>(std::clamp(value, 0.0, kMost));
}

/// Label creation_ttl is the upper end of a range: "10m", "2h", "7d", or "+Inf" above 30 days.
std::chrono::seconds ttl_of_label(std::string_view label) {
  const bool in_days = label.ends_with('d');
  const auto parsed = parse_duration(in_days ? std::string(label.substr(0, label.size() - 1)) + "h"
                                             : std::string(label));
  constexpr std::chrono::days kUsualTtl{32};
  return parsed ? std::chrono::floor<std::chrono::seconds>(*parsed) * (in_days ? 24 : 1)
                : kUsualTtl;
}

Source source_of_counter(const bao::Measurement& counter) {
  const std::string_view ns = kube::text_at(counter.labels, {"namespace"});
  return {ns.empty() || ns == "root" ? "" : api::shown_name(ns) + "/",
          api::shown_name(kube::text_at(counter.labels, {"mount_point"})),
          ttl_of_label(kube::text_at(counter.labels, {"creation_ttl"})),
          static_cast<double>(whole_number(counter.value)) / kIntervalSeconds};
}

}  // namespace

Reading reading_of(const bao::Measurements& measured, std::string_view own_mount) {
  Reading reading;
  reading.interval = measured.interval;
  for (const bao::Measurement& gauge : measured.gauges) {
    const std::int64_t value = whole_number(gauge.value);
    if (gauge.name.ends_with(".expire.num_leases")) {
      reading.leases = value;
    } else if (gauge.name.ends_with(".runtime.alloc_bytes")) {
      reading.heap = value;
    } else if (!gauge.name.ends_with(".bolt.freelist.allocated_bytes")) {
      continue;
    } else if (kube::text_at(gauge.labels, {"database"}) == "fsm") {
      reading.unused_data = value;
    } else {
      reading.unused_log = value;
    }
  }
  for (const bao::Measurement& counter : measured.counters) {
    const bool is_lease = counter.name.ends_with(".secret.lease.creation") ||
                          (counter.name.ends_with(".token.creation") &&
                           kube::text_at(counter.labels, {"token_type"}) != "batch");
    if (!is_lease) {
      continue;
    }
    if (Source source = source_of_counter(counter);
        source.path() != own_mount || source.per_second >= 1) {
      reading.sources.push_back(std::move(source));
    }
  }
  return reading;
}

void History::add(Reading reading, Time now) {
  // A reading shows ten seconds, in which a client that works in bursts may have rested.
  constexpr double kFading = 0.8;
  const double earlier = weight_ * kFading;
  weight_ = earlier + 1;
  for (Source& known : sources_) {
    known.per_second *= earlier / weight_;
  }
  for (Source& seen : std::exchange(reading.sources, {})) {
    seen.per_second /= weight_;
    const auto known = std::ranges::find_if(sources_, [&seen](const Source& one) {
      return one.path() == seen.path() && one.longest_ttl == seen.longest_ttl;
    });
    if (known == sources_.end()) {
      sources_.push_back(std::move(seen));
    } else {
      known->per_second += seen.per_second;
    }
  }
  std::ranges::sort(sources_, std::greater<>(), &Source::plateau);
  sources_.resize(std::min(sources_.size(), kMostSources));
  last_ = std::move(reading);
  append({now, last_.leases.value_or(0), last_.unused_log});
}

void History::repeat(Time now) {
  if (samples_.empty()) {
    return;
  }
  const Sample same{now, samples_.back().leases, samples_.back().unused_log};
  // The two ends describe a flat stretch, so a cluster at rest needs no more memory than that.
  const bool is_flat = samples_.size() >= 2 && samples_.end()[-2].leases == same.leases &&
                       samples_.end()[-2].unused_log == same.unused_log;
  if (is_flat && now >= samples_.back().at) {
    samples_.pop_back();
  }
  append(same);
}

void History::append(Sample sample) {
  if (!samples_.empty() && sample.at < samples_.back().at) {
    samples_.clear();  // somebody has set the clock back
  }
  samples_.push_back(sample);
  // A sample goes when the gap that it leaves is small for its age.
  for (std::size_t at = samples_.size() - 1; at-- > 1;) {
    if ((samples_[at + 1].at - samples_[at - 1].at) * 3 < sample.at - samples_[at].at) {
      samples_.erase(samples_.begin() + static_cast<std::ptrdiff_t>(at));
    }
  }
  if (samples_.size() > 2 && sample.at - samples_[1].at > kLongestHistory) {
    samples_.erase(samples_.begin());
  }
}

void History::forget_growth() {
  if (!samples_.empty()) {
    samples_.erase(samples_.begin(), samples_.end() - 1);
  }
}

std::chrono::duration<double> History::span() const {
  return samples_.empty() ? Time::duration() : samples_.back().at - samples_.front().at;
}

bool History::is_rising() const {
  constexpr std::int64_t kNoise = 20;
  return samples_.size() >= 2 && samples_.back().leases > samples_.end()[-2].leases + kNoise;
}

}  // namespace baokeeper::operations::warnings
