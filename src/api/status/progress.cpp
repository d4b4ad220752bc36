#include "baokeeper/api/progress.hpp"

#include <algorithm>

namespace baokeeper::api {

std::chrono::seconds counted_time(const Progress& progress, WallTime since, WallTime now) {
  const WallTime end = progress.paused_at ? std::min(*progress.paused_at, now) : now;
  const auto time = std::chrono::floor<std::chrono::seconds>(end - since) - progress.paused;
  return std::max(time, std::chrono::seconds(0));
}

void pause(Progress& progress, WallTime now) {
  if (!progress.paused_at) {
    progress.paused_at = std::chrono::floor<std::chrono::seconds>(now);
  }
}

void resume(Progress& progress, WallTime now) {
  if (!progress.paused_at) {
    return;
  }
  const auto taken = std::chrono::ceil<std::chrono::seconds>(now - *progress.paused_at);
  progress.paused += std::max(taken, std::chrono::seconds(0));
  progress.paused_at.reset();
}

}  // namespace baokeeper::api
