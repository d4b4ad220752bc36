// Restarts servers whose caches are older than their data, one in a pass. Effects of
// decide_stale_cache.hpp. It also runs during an upgrade or a move, which would wait for ever for a
// pod that is not Ready; for the same reason they take no other server down meanwhile.
#include "../health/active_server.hpp"
#include "../objects/live_set.hpp"
#include "../raft/read_peers.hpp"
#include "../steps.hpp"
#include "decide_stale_cache.hpp"
#include "restart_pod.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/servers/ask.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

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
/// A follower applies a commit with the leader's next message.
constexpr std::chrono::milliseconds kTimeToApply{300};

/// It has another image, or the partition has let it through, and Kubernetes has yet to act.
bool is_about_to_restart(const ServerSet& set, const PodView& pod) {
  const auto& made = set.stateful_set;
  const bool let_through = made && !made->on_delete && pod.ordinal >= made->partition &&
                           pod.revision != made->update_revision;
  return let_through || (pod.running && !pod.runs_spec_image);
}

/// Who votes, as far as status tells.
StaleCaches list_servers(const Pass& pass) {
  const Observation& seen = pass.observe();
  const bool moves_in = (api::awaits_move(pass.cluster) && !api::are_votes_moving(pass.cluster)) ||
                        api::has_no_votes(pass.cluster);
  const bool green_votes = !votes_as_ever(pass.cluster);
  StaleCaches found;
  found.now = seen.now;
  found.servers.reserve(seen.pods.size() + seen.green.pods.size());
  const auto add = [&found](const ServerSet& set, bool votes) {
    for (const auto& [ordinal, pod] : set.pods) {
      found.servers.push_back({pod, {}, votes});
      found.servers.back().pod.deleting =
          pod.deleting || is_about_to_restart(set, pod) || is_restarting_in_place(pod, found.now);
    }
    found.voters += votes && set.stateful_set ? set.stateful_set->replicas : 0;
  };
  add(seen, !moves_in);
  add(seen.green, green_votes);
  if (at(pass.cluster.spec, schema::kSpec.readReplicas).is_object()) {
    add(servers::read_replica_set(pass.services.store, pass.cluster), false);
  }
  return found;
}

async::Task<void> learn_voters(Pass& pass, StaleCaches& seen) {
  co_await read_peers(pass);
  const std::vector<servers::Peer> peers = std::exchange(pass.memory.raft.peers, {});
  if (peers.empty()) {
    co_return;
  }
  seen.knows_voters = true;
  seen.voters = servers::voters_in(peers);
  for (RaftServer& server : seen.servers) {
    const servers::Peer* peer = servers::find_peer(peers, server.pod.name);
    server.votes = peer != nullptr && peer->voter;
  }
}

/// False: the operator has a login, and the leader does not commit.
async::Task<bool> ask_voters(Pass& pass, PodView leader, StaleCaches& seen) {
  if (seen.knows_voters) {
    auto token = co_await operator_token(pass, pass.endpoint(leader));
    if (!token) {
      co_return false;
    }
    const auto commit =
        co_await servers::make_commit(pass.services.bao,
                                      std::make_shared<const api::Cluster>(pass.cluster),
                                      pass.endpoint(leader),
                                      std::move(token).value());
    if (!commit && !commit.is(ErrorKind::Forbidden)) {
      co_return false;
    }
    seen.commit = commit ? std::optional(*commit) : std::nullopt;
    co_await pass.services.clock.sleep_for(kTimeToApply);
  }
  for (RaftServer& server : seen.servers) {
    if (server.votes && servers::may_answer(server.pod)) {
      server.answer = co_await servers::ask_server(
          pass.services.clock, pass.services.bao, pass.endpoint(server.pod));
    }
  }
  co_return true;
}

bool restarted_within(const Pass& pass, const PodView& pod, async::Duration time) {
  const auto last = pass.memory.rollout.cache_restarts.find(pod.name);
  return last != pass.memory.rollout.cache_restarts.end() &&
         pass.services.clock.now() - last->second < time;
}

bool is_stale(const RaftServer& server) { return server.pod.stale_cache && !server.pod.deleting; }

/// Whether some server has been stale for so long that every operation has noticed it. One that
/// was seen during a restore needs no time, because no operation takes a server down then.
bool is_noticed(Pass& pass, const StaleCaches& seen) {
  const bool restoring = api::is_in(api::State::Restoring, pass.cluster);
  bool noticed = false;
  for (const RaftServer& server : seen.servers) {
    const auto timer =
        pass.memory.rollout.stale_timers.update(server.pod.name,
                                                is_stale(server) ? server.pod.uid : "",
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

/// The pod that may restart now.
async::Task<std::optional<PodView>> choose_stale_pod(Pass& pass, StaleCaches seen) {
  const auto is_due = [&pass](const RaftServer& server) {
    return is_stale(server) && (server.pod.asked_to_restart ||
                                !restarted_within(pass, server.pod, kBetweenCacheRestarts));
  };
  // A server that was just told to restart still answers for a moment, and the watch may not show
  // yet that it was told.
  for (RaftServer& server : seen.servers) {
    server.pod.deleting = server.pod.deleting || (server.pod.stale_cache &&
                                                  restarted_within(pass, server.pod, kTimeToEnd));
  }
  const auto leader = active_pod(pass.observe());
  // The leader of servers that move in, or of a standby, is not one of ours.
  const bool led = leader || api::awaits_data(pass.cluster) || api::has_no_votes(pass.cluster);
  if (std::ranges::none_of(seen.servers, is_due) || !led) {
    co_return std::nullopt;
  }
  co_await learn_voters(pass, seen);
  const auto next = std::ranges::find_if(seen.servers, [&](const RaftServer& server) {
    return is_due(server) && may_spare(seen, server);
  });
  if (next == seen.servers.end()) {
    co_return std::nullopt;
  }
  if (next->votes && leader) {
    const bool asked = co_await ask_voters(pass, *leader, seen);
    if (!asked) {
      co_return std::nullopt;
    }
  }
  co_return can_spare(seen, *next) ? std::optional(next->pod) : std::nullopt;
}

}  // namespace

async::Task<Next> step_stale_cache(Pass& pass) {
  StaleCaches seen = list_servers(pass);
  const auto stale = std::ranges::find_if(seen.servers, is_stale);
  const bool waits = stale != seen.servers.end() && !pass.held &&
                     !api::is_blocked(api::Action::Repair, pass.cluster);
  const bool one_of_two = waits && stale->votes && seen.voters == 2;
  if (pass.debounce(kStaleCache,
                    waits ? stale->pod.uid : "",
                    one_of_two ? kPatienceWithTwo : kStaleCachePatience)) {
    pass.problem(kStaleCache, stale_cache_message(stale->pod));
  }
  if (std::ranges::any_of(seen.servers, [&seen](const RaftServer& server) {
        return is_restarting_in_place(server.pod, seen.now);
      })) {
    pass.poll_after(std::chrono::seconds{2});
  }
  if (!is_noticed(pass, seen) || !waits) {
    co_return Next::Continue;
  }
  pass.poll_after(std::chrono::seconds{2});
  const auto pod = co_await choose_stale_pod(pass, std::move(seen));
  if (!pod || !prerequisites_met(pass)) {
    co_return Next::Continue;
  }
  std::string why = fmt::format(
      "{} restarts, because it caught up by a snapshot and has old data in its cache.", pod->name);
  if (restarts_in_place(*pod, pass.observe().now)) {
    co_await restart_container(pass, *pod, std::move(why));
  } else {
    co_await restart_pod(pass, api::Action::Repair, *pod, std::move(why));
  }
  if (!pass.error) {
    pass.memory.rollout.cache_restarts[pod->name] = pass.services.clock.now();
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
