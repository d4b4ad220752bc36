// Watches servers start. Kubernetes does not record when a server began to listen, and Ready comes
// later for many reasons. So a server that has not been Ready is asked when its start becomes slow.
#include "checks.hpp"
#include "decide_servers.hpp"
#include "next_status.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::warnings {
namespace {

/// Any answer will do, as it does for the probe; also a failed handshake, or that it is sealed.
async::Task<bool> is_silent(Visit& visit, servers::PodView pod) {
  co_await servers::read_authority(visit.services, visit.cluster, visit.memory);
  async::Clock& clock = visit.services.clock;
  const auto answer = co_await async::with_deadline<bao::Health>(
      clock,
      clock.now() + servers::kPatience,
      visit.services.bao.health(servers::endpoint_of(*visit.cluster, pod, visit.memory.ca_pem)));
  co_return answer.is(ErrorKind::Timeout) ||
      (answer.is(ErrorKind::Unreachable) &&
       answer.error().message.find("TLS handshake") == std::string::npos);
}

}  // namespace

async::Task<std::optional<Time>> check_starts(Visit& visit) {
  if (!visit.settings.wants(api::WarningCheck::Start)) {
    co_return std::nullopt;
  }
  const std::string set = api::stateful_set_name(*visit.cluster);
  auto pods = servers::pods_of(visit.services.store, visit.cluster->key, set);
  // A pod that is being replaced keeps its warning until the new one has started.
  for (int ordinal = 0; ordinal < visit.cluster->replicas(); ++ordinal) {
    pods[ordinal].name = fmt::format("{}-{}", set, ordinal);
  }
  const Time now = visit.services.clock.wall_now();
  std::optional<Time> next;
  std::vector<Start> starts;
  std::vector<std::size_t> listened;
  for (const auto& entry : pods) {
    const servers::PodView& pod = entry.second;
    const auto began = parse_rfc3339(pod.started_at);
    starts.push_back({pod.name, began ? *began : Time()});
    const std::size_t id = std::hash<std::string>()(pod.start());
    // A server that has listened is not slow to start if it falls silent later.
    const bool is_known = std::ranges::count(visit.memory.listened, id) > 0;
    if (!began || !servers::may_answer(pod) || (pod.lost_since && !is_known)) {
      continue;
    }
    const Time slow = *began + visit.settings.slow_start;
    // One that runs beyond its limit has passed the probe, whatever ails it now.
    // A stale cache is reported by a probe that got an answer.
    bool has_listened = pod.ready || pod.stale_cache || is_known ||
                        now > *began + visit.settings.start_limit + std::chrono::seconds{30};
    if (!has_listened && now < slow) {
      next = std::min(next.value_or(slow), slow);
    } else if (!has_listened) {
      has_listened = !co_await is_silent(visit, pod);
      starts.back().state = Start::State::Silent;
    }
    if (has_listened) {
      starts.back().state = Start::State::Listened;
      listened.push_back(id);
    }
  }
  visit.memory.listened = std::move(listened);
  put_findings(visit.status,
               api::WarningCheck::Start,
               decide_starts(starts,
                             visit.settings,
                             visit.cluster->key,
                             now,
                             found_by(api::WarningCheck::Start, visit.status)));
  co_return next;
}

}  // namespace baokeeper::operations::warnings
