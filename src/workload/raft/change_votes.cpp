#include "change_votes.hpp"

#include "following.hpp"
#include "read_peers.hpp"
#include "read_votes.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_target.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// Several times what a step of a switch-over takes with autopilot's slowest ticks.
constexpr std::chrono::minutes kSwitchOverStep{2};

/// The standby's operator moves the votes in a switch-over, and nothing tells this one. So votes at
/// the peer are left alone until no further server has gone wrong for a while. After a restore of
/// this cluster the cause is known.
bool may_be_switch_over(Pass& pass, const std::vector<Vote>& votes) {
  VoteMemory& memory = pass.memory.raft.votes;
  const async::TimePoint now = pass.services.clock.now();
  if (!std::ranges::includes(memory.wrong, wrong_votes(votes))) {
    memory.worse_at = now;
  }
  const bool peer_votes =
      std::ranges::any_of(votes, [](const Vote& vote) { return vote.of_peer && vote.is_wrong(); });
  const bool waits = peer_votes && !memory.restored && now < memory.worse_at + kSwitchOverStep;
  if (waits) {
    pass.requeue_after(memory.worse_at + kSwitchOverStep - now);
  }
  return waits;
}

/// The cache may not show yet that an operation has begun to move votes, or has moved them.
async::Task<bool> are_roles_current(Pass& pass) {
  const auto object =
      co_await pass.services.api.get(kube::Ref{kube::kOpenBaoClusters, pass.cluster.key});
  if (!object) {
    co_return false;
  }
  const auto live = api::parse_cluster(*object);
  co_return live && live->uid == pass.cluster.uid &&
      live->generation == pass.cluster.generation&& keeps_votes(*live) &&
      api::serving_revision(*live) == api::serving_revision(pass.cluster) &&
      api::is_locked(*live) == api::is_locked(pass.cluster);
}

void report_vote_change(Pass& pass, const VoteChange& change) {
  const Reason reason = change.promote ? Reason("ServerPromoted") : Reason("ServerDemoted");
  pass.audit(reason, {{"peer", change.name}});
  pass.event(
      false,
      reason,
      "Repair",
      change.promote
          ? fmt::format("{} was promoted, because OpenBao listed it as a non-voter.", change.name)
          : fmt::format("{} was demoted, because only the servers of spec.replicas vote.",
                        change.name));
}

}  // namespace

bool keeps_votes(const api::Cluster& cluster) {
  return votes_as_ever(cluster) && !api::follows_peer(cluster) && !api::awaits_data(cluster) &&
         !api::is_disposable_copy(cluster);
}

async::Task<VoteObstacle> change_votes(Pass& pass,
                                       servers::Leader leader,
                                       std::vector<Vote> votes) {
  if (may_be_switch_over(pass, votes)) {
    co_return VoteObstacle::SwitchOver;
  }
  if (decide_votes(votes).empty()) {
    co_return VoteObstacle::None;  // not even if every server that answers has caught up
  }
  const auto measured = co_await measure_servers(pass, leader);
  if (!measured) {
    co_return VoteObstacle::None;
  }
  votes = votes_in(pass.observe(), true);
  const std::vector<VoteChange> changes = decide_votes(votes);
  if (changes.empty()) {
    co_return VoteObstacle::None;
  }
  const bool current = co_await are_roles_current(pass);
  if (!current) {
    co_return VoteObstacle::None;
  }
  for (const VoteChange& change : changes) {
    bao::Client& client = pass.services.bao;
    const auto permit = may_demote(quorum_in(pass.observe()), votes, change.name).permit;
    if (!change.promote && !permit) {
      continue;
    }
    auto sending = change.promote ? client.promote(leader.at, leader.token, change.name)
                                  : send_change(client, leader, *permit);
    const auto sent = co_await std::move(sending);
    if (sent.is(ErrorKind::Forbidden)) {
      co_return VoteObstacle::Forbidden;
    }
    // Any other error shows at the next read. Most say that the list has changed already.
    if (sent) {
      report_vote_change(pass, change);
    }
  }
  co_return VoteObstacle::None;
}

}  // namespace baokeeper::workload
