#include "sim/bao/node/watchdog.hpp"

#include "../../../../src/pod/serving/decide_serving.hpp"
#include "sim/bao/raft_group.hpp"

#include "baokeeper/base/server_report.hpp"

#include <algorithm>

namespace baokeeper::sim {
namespace {

constexpr std::chrono::seconds kTimeToSeeSeal{70};

/// A standby that forwards reads has no audit device open, and its pod checks only the files.
bool could_lead(const Server& server) {
  return server.hang == Server::Hang::None ||
         (server.hangs_at_collector && server.config.disable_standby_reads &&
          !Fleet::is_active(server));
}

/// Its requests hang with those of its leader.
bool passes_checks(const Server& server) {
  const Server* leader = server.data().group ? server.data().group->leader() : nullptr;
  return server.hang == Server::Hang::None ||
         (could_lead(server) && (leader == nullptr || leader->hang != Server::Hang::Audit));
}

pod::Succession succession_of(Fleet& fleet, const Server& leader) {
  pod::Succession succession;
  succession.seal_fails = fleet.is_seal_away(leader);
  for (const Member& member : leader.data().group->configuration()) {
    succession.voters += member.voter ? 1 : 0;
    for (const Server* other : fleet.servers(leader.spec.cluster)) {
      const bool able = other->participates() && other->reaches(leader) && could_lead(*other) &&
                        (other->hung_until == async::TimePoint{} ||
                         fleet.timeline().now() >= other->hung_until + pod::kTimeAfterOwnStall);
      succession.able += member.voter && other->node_id() == member.node_id && able ? 1 : 0;
    }
  }
  if (const auto killed = fleet.leader_kills.find(leader.spec.cluster);
      killed != fleet.leader_kills.end()) {
    succession.since_kill =
        std::chrono::duration_cast<pod::Elapsed>(fleet.timeline().now() - killed->second);
  }
  return succession;
}

}  // namespace

async::TimePoint Watchdog::look_at_seal(Fleet& fleet, const Server& server) {
  const async::TimePoint now = fleet.timeline().now();
  const bool fails = Fleet::is_active(server) && fleet.is_seal_away(server);
  seal_fails_since_ = fails ? std::optional(seal_fails_since_.value_or(now)) : std::nullopt;
  const async::TimePoint seen_at = fails ? *seal_fails_since_ + kTimeToSeeSeal : now;
  seal_error = fails && seen_at <= now ? "no such host" : "";
  return seen_at > now ? seen_at : async::TimePoint::max();
}

async::TimePoint Watchdog::look(Fleet& fleet, Server& server, bool may_kill, bool ending) {
  const async::TimePoint now = fleet.timeline().now();
  const async::TimePoint next = look_at_seal(fleet, server);
  not_serving.clear();
  if (std::exchange(has_seen_hang_, !could_lead(server)) && !server.hangs_at_collector) {
    server.hung_until = now;
  }
  if (passes_checks(server)) {
    hangs_since_.reset();
    return server.hang == Server::Hang::None ? next : std::min(next, now + pod::kTimeToConfirm);
  }
  hangs_since_ = hangs_since_.value_or(now);
  const async::TimePoint fails_at =
      *hangs_since_ + (server.hangs_at_collector ? pod::kTimeToFailInDoubt : pod::kTimeToFail);
  if (now < fails_at) {
    return std::min(next, fails_at);
  }
  not_serving = server.hang == Server::Hang::Disk
                    ? "a write to its data volume data-" + server.node_id() + " does not return"
                : server.hangs_at_collector
                    ? "requests do not return"
                    : "a write to audit device log (/var/log/audit.log) does not return";
  const auto passes = [&server](const Server* other) {
    return other->participates() && other->reaches(server) && passes_checks(*other);
  };
  stays_ready = (server.hang == Server::Hang::Disk && Fleet::is_active(server)) ||
                std::ranges::none_of(fleet.servers(server.spec.cluster), passes);
  if (ending) {
    fleet.kill(server.spec.key);
  } else if (Fleet::is_active(server) && now >= fails_at + pod::kTimeToConfirm) {
    pod::Succession succession = succession_of(fleet, server);
    succession.allowed = may_kill;
    if (const std::string why = pod::why_not_killed(succession); !why.empty()) {
      not_serving += ". It leads, and is not killed, because " + why;
    } else {
      fleet.leader_kills[server.spec.cluster] = now;
      sits_out_until = now + pod::kTimeToSitOut;
      leader_killed = server_report(fleet.timeline().clock().wall_now(), not_serving);
      fleet.kill(server.spec.key);
    }
  }
  return std::min(next, now + pod::kTimeToConfirm);
}

}  // namespace baokeeper::sim
