#include "deadline.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::phased {
namespace {

constexpr std::chrono::seconds kGracePeriod{60};
constexpr std::chrono::seconds kMaxCacheAge{30};

}  // namespace

DeadlineState check_deadline(const api::Progress& progress,
                             const Deadline& deadline,
                             api::WallTime now) {
  const auto elapsed = api::counted_time(progress, deadline.start, now);
  if (elapsed < deadline.timeout) {
    return DeadlineState::NotReached;
  }
  if (!deadline.grace) {
    return DeadlineState::Exceeded;
  }
  const Grace& grace = *deadline.grace;
  if (now - grace.watching_since < kGracePeriod ||
      (grace.action_pending && elapsed < deadline.timeout + kGracePeriod)) {
    return DeadlineState::NotReached;
  }
  return is_cache_fresh(grace.cache_refreshed_at, now) ? DeadlineState::Exceeded
                                                       : DeadlineState::RefreshCache;
}

api::WallTime requeue_at(const api::Progress& progress,
                         const Deadline& deadline,
                         const std::optional<api::WallTime>& requested) {
  api::WallTime end = deadline.start + progress.paused + deadline.timeout;
  if (deadline.grace) {
    end = std::max(end, deadline.grace->watching_since + kGracePeriod);
  }
  return std::min(end, requested.value_or(end));
}

bool is_cache_fresh(const std::optional<api::WallTime>& refreshed_at, api::WallTime now) {
  return refreshed_at && now - *refreshed_at <= kMaxCacheAge;
}

api::WallTime snapshot_timeout_start(const api::Progress& progress,
                                     const api::UpgradeSnapshot& snapshot) {
  const api::WallTime phase = progress.phase_started_at;
  return std::max({phase, snapshot.started_at.value_or(phase), snapshot.failed_at.value_or(phase)});
}

std::string timeout_message(const Deadline& deadline, std::string_view unfinished) {
  return fmt::format("Timed out after {}: {}", shown_time(deadline.timeout), unfinished);
}

std::string shown_time(std::chrono::seconds time) {
  const auto count = time.count();
  return count > 0 && count % 3600 == 0 ? fmt::format("{} h", count / 3600)
         : count % 60 == 0              ? fmt::format("{} min", count / 60)
                                        : fmt::format("{} s", count);
}

}  // namespace baokeeper::operations::phased
