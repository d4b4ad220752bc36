// Restarts servers that caught up by a snapshot, one in a pass. OpenBao replaces the data of such a
// standby and keeps its caches, so it answers with old secrets, policies and mounts until it
// restarts or leads. Its pod reports that and is not Ready, but it still votes. This step also runs
// during an upgrade or a move, which would wait for ever for a pod that is not Ready.
#include "../objects/live_set.hpp"
#include "../raft/ask_gate.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "decide_rollout.hpp"
#include "restart_pod.hpp"

#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/server_report.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr Reason kStaleCache = "StaleCache";
/// Where the log moves on faster than a server restarts, it needs a snapshot after every restart.
constexpr std::chrono::minutes kBetweenCacheRestarts{5};
/// Two standbys restart one after the other in less.
constexpr std::chrono::seconds kStaleCachePatience{90};
/// Of two servers only one without a vote restarts, and that has happened by then.
constexpr std::chrono::seconds kPatienceWithTwo{10};
/// An operation that has just decided to take another server down has done so by then.
constexpr std::chrono::seconds kTimeToBeNoticed{5};
/// By then a server that was told to restart has ended, or never will: the time that the request
/// counts, and as much again both for the node's clock and for the server's shutdown.
constexpr std::chrono::seconds kTimeToEnd = 3 * kRestartLasts;
/// Until then the kubelet delays a container that ends again, and calls that CrashLoopBackOff.
constexpr std::chrono::minutes kBackOffEnds{10};

/// Whether only its container has to end. The pod then keeps its address, and the leader reaches it
/// ten seconds sooner. A pod that was asked for that in vain is deleted.
bool restarts_in_place(const PodView& stale, WallTime now) {
  const auto started = parse_rfc3339(stale.started_at);
  const bool starts_at_once = stale.restarts == 0 || (started && now - *started > kBackOffEnds);
  return starts_at_once && !stale.stale_report.empty() && !stale.asked_to_restart;
}

bool is_restarting_in_place(const PodView& pod, WallTime now) {
  return pod.asked_to_restart && std::chrono::abs(now - *pod.asked_to_restart) < kTimeToEnd;
}

/// `one_of_two`: the quorum never holds without it, so the operator never restarts it.
api::Problem stale_cache_problem(const PodView& pod, bool one_of_two) {
  const std::string start = fmt::format(
      "{} must restart, or it would answer with old data after catching up from a snapshot.",
      pod.name);
  const api::WayOut restart = way::delete_pods({pod.name}, "When writes may stop for 15 seconds");
  if (one_of_two) {
    return degrading(kStaleCache,
                     start + " With two servers, that interrupts writes.",
                     {restart,
                      way::run_bao("operator step-down",
                                   "Or, to make it the leader, which also clears its cache")},
                     {pod.name});
  }
  return degrading(kStaleCache,
                   start + " The operator does that once it is safe.",
                   {way::wait("If the other servers are Ready, for up to five minutes"), restart},
                   {pod.name});
}

/// Those of both colours and of the read replicas that are stale, or were so in the last pass.
std::vector<PodView> stale_pods(const Pass& pass) {
  const Observation& seen = pass.observe();
  const bool has_readers = at(pass.cluster.spec, schema::kSpec.readReplicas).is_object();
  const ServerSet readers =
      has_readers ? servers::read_replica_set(pass.services.store, pass.cluster) : ServerSet();
  std::vector<PodView> pods;
  for (const ServerSet* set : {static_cast<const ServerSet*>(&seen), &seen.green, &readers}) {
    for (const auto& [ordinal, pod] : set->pods) {
      if (pod.stale_cache || pass.memory.rollout.stale_timers.is_running(pod.name)) {
        pods.push_back(pod);
      }
    }
  }
  return pods;
}

bool restarted_within(const Pass& pass, const PodView& pod, async::Duration time) {
  const auto last = pass.memory.rollout.cache_restarts.find(pod.name);
  return last != pass.memory.rollout.cache_restarts.end() &&
         pass.services.clock.now() - last->second < time;
}

bool is_stale(const PodView& pod, WallTime now) {
  return pod.stale_cache && !pod.deleting && !is_restarting_in_place(pod, now);
}

/// Whether some server has been stale for so long that every operation has noticed it. One that
/// was seen during a restore needs no time, because no operation takes a server down then.
bool is_noticed(Pass& pass, const std::vector<PodView>& pods, WallTime now) {
  const bool restoring = api::is_in(api::State::Restoring, pass.cluster);
  bool noticed = false;
  for (const PodView& pod : pods) {
    const auto timer = pass.memory.rollout.stale_timers.update(pod.name,
                                                               is_stale(pod, now) ? pod.uid : "",
                                                               kTimeToBeNoticed,
                                                               pass.services.clock.now(),
                                                               restoring);
    noticed = noticed || timer.fired;
    if (timer.remaining > async::Duration::zero()) {
      pass.requeue_after(timer.remaining);
    }
  }
  return noticed;
}

/// The quorum of five could spare two servers, but they restart one at a time.
bool awaits_restarted_voter(const Observation& seen, const PodView& stale) {
  const auto is_on_its_way = [&](const auto& entry) {
    const auto& [ordinal, pod] = entry;
    const auto server = seen.servers.find(ordinal);
    const bool follows = server != seen.servers.end() && server->second.following;
    const bool is_new = seen.now - std::max(pod.created_at, pod.ended_at) < kTimeToBecomeReady;
    return pod.name != stale.name && !pod.lost_since && (pod.deleting || (is_new && !follows));
  };
  return !api::has_no_votes(seen.cluster) && servers::ordinal_of(stale.name, seen.name) &&
         seen.pods.size() > 3 && std::ranges::any_of(seen.pods, is_on_its_way);
}

/// True: it was permitted.
async::Task<bool> restart_stale(Pass& pass, PodView pod) {
  const GateAnswer gate = co_await ask_gate(pass, servers::Change::Restart, pod);
  if (!gate.permit || awaits_restarted_voter(pass.observe(), pod)) {
    co_return false;
  }
  std::string why = fmt::format(
      "{} restarts, because it would answer with old data after catching up from a snapshot.",
      pod.name);
  if (restarts_in_place(pod, pass.observe().now)) {
    co_await restart_container(pass, *gate.permit, pod, std::move(why));
  } else {
    co_await restart_pod(pass, *gate.permit, pod, std::move(why));
  }
  if (!pass.error) {
    pass.memory.rollout.cache_restarts[pod.name] = pass.services.clock.now();
  }
  co_return true;
}

}  // namespace

async::Task<Next> step_stale_cache(Pass& pass) {
  const Observation& seen = pass.observe();
  const WallTime now = seen.now;
  const std::vector<PodView> pods = stale_pods(pass);
  const auto stale = std::ranges::find_if(pods, [now](auto& pod) { return is_stale(pod, now); });
  const bool waits =
      stale != pods.end() && !pass.held && !api::is_blocked(api::Action::Repair, pass.cluster);
  const bool one_of_two = waits && seen.pods.size() == 2 && !api::has_no_votes(pass.cluster) &&
                          servers::ordinal_of(stale->name, seen.name);
  if (pass.debounce(kStaleCache,
                    waits ? stale->uid : "",
                    one_of_two ? kPatienceWithTwo : kStaleCachePatience)) {
    pass.problem(stale_cache_problem(*stale, one_of_two));
  }
  const bool is_due = is_noticed(pass, pods, now) && waits;
  if (is_due ||
      std::ranges::any_of(pods, [now](auto& pod) { return is_restarting_in_place(pod, now); })) {
    pass.poll_after(std::chrono::seconds{2});
  }
  for (const PodView& pod : pods) {
    const bool may_go =
        is_due && is_stale(pod, now) && prerequisites_met(pass) &&
        !restarted_within(pass, pod, pod.asked_to_restart ? kTimeToEnd : kBetweenCacheRestarts);
    if (may_go) {
      if (co_await restart_stale(pass, pod)) {
        break;
      }
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
