#include "decide_servers.hpp"

#include "baokeeper/api/volumes/replacement.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::warnings {
namespace {

/// Raft frees pages of its log with each snapshot and soon fills them again. Only those that have
/// stayed free would be won back.
std::int64_t lasting_unused_log(const History& history) {
  constexpr std::chrono::minutes kLasting{5};
  const auto& samples = history.samples();
  std::int64_t least = samples.back().unused_log;
  for (std::size_t at = samples.size(); at-- > 0;) {
    least = std::min(least, samples[at].unused_log);
    if (samples.back().at - samples[at].at >= kLasting) {
      return least;
    }
  }
  return 0;
}

api::Warning slow_start_warning(const Start& start,
                                const api::WarningSettings& settings,
                                const ClusterKey& cluster,
                                Time now) {
  const auto took = std::chrono::floor<std::chrono::seconds>(now - start.at);
  return {"SlowStart",
          start.pod,
          fmt::format("{} did not listen yet {} s after its start, and a server that needs {} s is "
                      "killed. Raise spec.probes.startup.failureThreshold. If much data was "
                      "deleted, new volumes make starts faster: {}",
                      start.pod,
                      took.count(),
                      settings.start_limit.count(),
                      api::replace_command(cluster.namespace_, cluster.name)),
          now,
          took.count()};
}

}  // namespace

std::vector<api::Warning> decide_space(const History& history,
                                       const api::WarningSettings& settings,
                                       const ClusterKey& cluster,
                                       const std::string& leader,
                                       const std::vector<api::Warning>& before) {
  const std::int64_t data = history.last().unused_data.value_or(0);
  const std::int64_t unused = data + history.last().unused_log;
  if (!before.empty()) {
    // Much of it is gone, or the threshold was raised above it.
    const bool ended = unused < settings.reclaimable_bytes / 2 ||
                       std::max(unused, before.front().value) < settings.reclaimable_bytes;
    return ended ? std::vector<api::Warning>() : before;
  }
  if (data + lasting_unused_log(history) < settings.reclaimable_bytes) {
    return {};
  }
  return {{"SpaceReclaimable",
           leader,
           fmt::format("{} in the database files of {} are unused. OpenBao uses that space again, "
                       "but only new volumes give it back: {}",
                       rough_size(unused),
                       leader,
                       api::replace_command(cluster.namespace_, cluster.name)),
           history.samples().back().at,
           unused}};
}

std::vector<api::Warning> decide_starts(const std::vector<Start>& starts,
                                        const api::WarningSettings& settings,
                                        const ClusterKey& cluster,
                                        Time now,
                                        const std::vector<api::Warning>& before) {
  std::vector<api::Warning> found;
  for (const Start& start : starts) {
    const auto known = std::ranges::find(before, start.pod, &api::Warning::subject);
    const bool stands = known != before.end() && known->value >= settings.slow_start.count();
    const bool is_newer = !stands || start.at > known->since;
    if (is_newer && start.state == Start::State::Silent && now - start.at >= settings.slow_start) {
      found.push_back(slow_start_warning(start, settings, cluster, now));
    } else if (stands && !(is_newer && start.state == Start::State::Listened)) {
      found.push_back(*known);
    }
  }
  return found;
}

}  // namespace baokeeper::operations::warnings
