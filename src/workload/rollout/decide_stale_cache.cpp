#include "decide_stale_cache.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// Twice the time after which the leader replicates to a replaced pod again.
constexpr std::chrono::seconds kTimeToBeBack{30};
/// Until then the kubelet delays a container that ends again, and calls that CrashLoopBackOff.
constexpr std::chrono::minutes kBackOffEnds{10};

bool has_running_voter(const RaftServer& server) {
  return server.votes && !server.pod.deleting && (server.pod.ready || server.pod.stale_cache);
}

bool keeps_up(const StaleCaches& seen, const RaftServer& server, std::uint64_t front) {
  if (!server.answer.answered || server.answer.sealed) {
    return false;
  }
  if (seen.commit) {
    return server.answer.applied_index >= *seen.commit;
  }
  const auto started = parse_rfc3339(server.pod.started_at);
  return started && seen.now - *started >= kTimeToBeBack &&
         server.answer.applied_index + servers::kMaxLag >= front;
}

/// Whether the other voters of which `counts` is true are enough.
bool are_enough(const StaleCaches& seen, const RaftServer& stale, const auto& counts) {
  const auto others = static_cast<int>(std::ranges::count_if(seen.servers, [&](const auto& server) {
    return server.pod.name != stale.pod.name && has_running_voter(server) && counts(server);
  }));
  return servers::is_majority(others, seen.voters) &&
         (seen.knows_voters || others >= seen.voters - 1);
}

}  // namespace

bool may_spare(const StaleCaches& seen, const RaftServer& stale) {
  return !stale.votes || are_enough(seen, stale, [](const RaftServer&) { return true; });
}

bool can_spare(const StaleCaches& seen, const RaftServer& stale) {
  if (!stale.votes) {
    return true;
  }
  const auto leader = std::ranges::find_if(
      seen.servers, [](const RaftServer& server) { return server.answer.active; });
  if (leader == seen.servers.end() || leader->pod.name == stale.pod.name) {
    return false;
  }
  return are_enough(seen, stale, [&](const RaftServer& server) {
    return keeps_up(seen, server, leader->answer.applied_index);
  });
}

bool restarts_in_place(const PodView& stale, WallTime now) {
  const auto started = parse_rfc3339(stale.started_at);
  const bool starts_at_once = stale.restarts == 0 || (started && now - *started > kBackOffEnds);
  return starts_at_once && !stale.stale_report.empty() && !stale.asked_to_restart;
}

bool is_restarting_in_place(const PodView& pod, WallTime now) {
  return pod.asked_to_restart && std::chrono::abs(now - *pod.asked_to_restart) < kTimeToEnd;
}

std::string stale_cache_message(const PodView& pod) {
  return fmt::format(
      "{0} caught up by a snapshot from the leader and would answer with old data from its cache, "
      "so it is not Ready. It still replicates. The operator restarts it when the quorum holds "
      "without it, and at most once in five minutes. With two voters the quorum never does: run "
      "bao operator step-down so that it leads, or delete pod {0} when writes may stop for 15 "
      "seconds.",
      pod.name);
}

}  // namespace baokeeper::workload
