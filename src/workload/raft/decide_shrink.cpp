#include "decide_shrink.hpp"

#include "../rollout/decide_rollout.hpp"
#include "decide_quorum.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/servers/judge.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace baokeeper::workload {
namespace {

using Kind = ShrinkDecision::Kind;

/// What the rules ask of one server.
class Servers {
 public:
  explicit Servers(const Observation& seen)
      : seen_(seen),
        revision_(api::serving_revision(seen.cluster)),
        wanted_(api::serving_colour(seen.cluster).replicas) {}

  int wanted() const { return wanted_; }
  std::string name(int ordinal) const { return api::pod_name(seen_.cluster, revision_, ordinal); }
  const servers::Peer* peer(int ordinal) const {
    return servers::find_peer(seen_.peers, name(ordinal));
  }
  bool is_up(int ordinal) const {
    const auto server = seen_.servers.find(ordinal);
    return server != seen_.servers.end() && server->second.answered && server->second.initialized &&
           !server->second.sealed;
  }
  bool is_leaving(int ordinal) const {
    const auto pod = seen_.pods.find(ordinal);
    return pod != seen_.pods.end() && pod->second.labelled_leaving;
  }
  /// One that was on its way out goes all the way, also where spec wants as many again.
  bool goes(int ordinal) const {
    return ordinal >= wanted_ || (is_leaving(ordinal) && peer(ordinal) == nullptr);
  }

 private:
  const Observation& seen_;
  std::string revision_;
  int wanted_;
};

int highest_claim(const Observation& seen) {
  return seen.claims.empty() ? -1 : seen.claims.rbegin()->first;
}

/// Why no server may leave, as a Wait for server `next`; nothing when one may.
std::optional<ShrinkDecision> unsound(const Observation& seen, const Servers& servers, int next) {
  for (int ordinal = 0; ordinal < std::min(servers.wanted(), seen.stateful_set->replicas);
       ++ordinal) {
    if (servers.goes(ordinal)) {
      continue;
    }
    const auto pod = seen.pods.find(ordinal);
    const auto* peer = servers.peer(ordinal);
    const bool sound = pod != seen.pods.end() && pod->second.ready && servers.is_up(ordinal) &&
                       (peer != nullptr && peer->voter) &&
                       (peer->leader || seen.servers.at(ordinal).following);
    const auto loss = sound ? servers::loses_volume(seen, ordinal) : std::nullopt;
    if (const auto trouble = loss ? loss : servers::cannot_lead(seen, ordinal)) {
      return ShrinkDecision{Kind::Wait, next, trouble->message, servers.name(ordinal)};
    }
    if (!sound) {
      return ShrinkDecision{
          Kind::Wait,
          next,
          fmt::format("{} has to vote and follow the leader first.", servers.name(ordinal)),
          servers.name(ordinal)};
    }
  }
  return {};
}

bool one_that_stays_is_down(const Observation& seen, const Servers& servers) {
  for (int ordinal = 0; ordinal < std::min(servers.wanted(), seen.stateful_set->replicas);
       ++ordinal) {
    const auto pod = seen.pods.find(ordinal);
    if (!servers.goes(ordinal) && (pod == seen.pods.end() || !pod->second.ready)) {
      return true;
    }
  }
  return false;
}

/// Why `next` stays. A voter that no pod stands for does not come back by itself.
ShrinkDecision needed_for_quorum(const Observation& seen, const Servers& servers, int next) {
  ShrinkDecision wait{
      Kind::Wait, next, fmt::format("Without {} the quorum would be lost.", servers.name(next))};
  for (const auto& peer : seen.peers) {
    const auto ordinal = servers::ordinal_of(peer.name, seen.name);
    if (peer.voter && ordinal && *ordinal >= seen.stateful_set->replicas) {
      wait.message += fmt::format(" {} votes and has no pod.", peer.name);
      wait.replicas = *ordinal + 1;
      break;
    }
  }
  return wait;
}

/// The pod is down, and the changed template is not the cause. A restart would wait for it forever.
bool is_down_anyway(const Observation& seen, const PodView& pod) {
  const StatefulSetView& set = *seen.stateful_set;
  const bool untouched = pod.ordinal < set.partition && pod.revision == set.current_revision;
  // With another key or seal, the old template may be the cause too: the data may have moved. But
  // no seal changes where a pod fits.
  const bool other_cause =
      api::gets_other_seal(seen.cluster.status) ? servers::waits_for_node(pod) : untouched;
  return !pod.ready && seen.now - pod.created_at >= kTimeToBecomeReady && other_cause;
}

/// The peer that goes next, which is listed. REQUIRES: nobody is half out.
ShrinkDecision remove_next(const Observation& seen, const Servers& servers, int highest) {
  int next = -1;
  for (int ordinal = servers.wanted(); ordinal <= highest; ++ordinal) {
    const bool listed = servers.peer(ordinal) != nullptr;
    const bool first_dead = next >= 0 && !servers.is_up(next);
    next = listed && !first_dead ? ordinal : next;
  }
  if (next < 0 || restart_goes_first(seen)) {
    return {};
  }
  if (auto wait = unsound(seen, servers, next)) {
    return std::move(*wait);
  }
  // Where the quorum needs that one, a surplus server that does not follow goes before it.
  const auto holds_without = [&seen, &servers](int ordinal) {
    servers::Quorum quorum = quorum_in(seen);
    quorum.member(servers.name(ordinal)) = {
        .name = {}, .votes = servers::Known::No, .will_vote = servers::Known::No};
    return has_quorum(quorum);
  };
  bool holds = holds_without(next);
  for (int other = highest; !holds && other >= servers.wanted(); --other) {
    holds = servers.peer(other) != nullptr && holds_without(other);
    next = holds ? other : next;
  }
  if (!holds) {
    return needed_for_quorum(seen, servers, next);
  }
  if (servers.peer(next)->leader) {
    return {Kind::StepDown, next, {}};
  }
  // Also of one that is down: it would answer with old data when it comes back.
  return {seen.pods.contains(next) && !servers.is_leaving(next) ? Kind::Leave : Kind::RemovePeer,
          next,
          {}};
}

}  // namespace

bool shrink_pending(const Observation& seen) {
  if (!seen.cluster.initialized() || !seen.stateful_set) {
    return false;
  }
  const int wanted = api::serving_colour(seen.cluster).replicas;
  return seen.stateful_set->replicas > wanted || highest_claim(seen) >= wanted ||
         std::any_of(seen.pods.begin(), seen.pods.end(), [](const auto& entry) {
           return entry.second.labelled_leaving;
         });
}

bool restart_goes_first(const Observation& seen) {
  constexpr int kFewestWithSpare = 3;
  const int wanted = api::serving_colour(seen.cluster).replicas;
  if (!seen.stateful_set || seen.stateful_set->replicas <= wanted) {
    return false;
  }
  const StatefulSetView& set = *seen.stateful_set;
  const bool other_seal = api::gets_other_seal(seen.cluster.status);
  if (!other_seal && set.replicas != kFewestWithSpare) {
    return false;
  }
  bool due = other_seal || !set.status_is_current;  // the template may just have changed
  for (const auto& [ordinal, pod] : seen.pods) {
    if (ordinal < wanted) {
      due = due || pod.revision != set.update_revision;
    } else if (ordinal < set.replicas && (pod.labelled_leaving || is_down_anyway(seen, pod))) {
      return false;
    }
  }
  return due;
}

ShrinkDecision decide_shrink(const Observation& seen) {
  if (!shrink_pending(seen)) {
    return {};
  }
  if (seen.peers.empty()) {
    return {Kind::ReadPeers, 0, {}};
  }
  const Servers servers(seen);
  for (const auto& [ordinal, pod] : seen.pods) {
    // Outside the Services it has no name in DNS, and the next election may need its vote.
    const auto* peer = servers.peer(ordinal);
    const bool is_needed =
        peer != nullptr && peer->voter && (peer->leader || one_that_stays_is_down(seen, servers));
    if (pod.labelled_leaving && !pod.deleting && (!servers.goes(ordinal) || is_needed)) {
      return {Kind::Stay, ordinal, {}};
    }
  }
  // Whoever is out of Raft goes before the next one begins.
  const int running = seen.stateful_set->replicas;
  for (int ordinal = highest_claim(seen); ordinal >= 0; --ordinal) {
    const auto claim = seen.claims.find(ordinal);
    const bool there = claim != seen.claims.end() && !claim->second.deleting;
    // Nothing is taken that was not this cluster's own, unless its server just left.
    const bool ours = there && (ordinal < running || seen.cluster.has_uid(claim->second.owner_uid));
    if (ours && servers.goes(ordinal) && servers.peer(ordinal) == nullptr) {
      const auto wait = unsound(seen, servers, ordinal);
      const auto pod = seen.pods.find(ordinal);
      if (wait && pod != seen.pods.end() && pod->second.ready && !servers.is_leaving(ordinal)) {
        return {Kind::Leave, ordinal, {}};  // it would answer with old data meanwhile
      }
      return wait.value_or(ShrinkDecision{Kind::RemoveVolume, ordinal, {}});
    }
  }
  const int last = running - 1;
  if (servers.goes(last) && servers.peer(last) == nullptr) {
    return {Kind::Scale, last, {}};
  }
  for (const auto& [ordinal, pod] : seen.pods) {
    const bool half_out = pod.labelled_leaving && !pod.deleting && ordinal < last;
    if (half_out && ordinal < servers.wanted() && servers.goes(ordinal)) {
      return {Kind::Replace, ordinal, {}};
    }
  }
  return remove_next(seen, servers, std::max(last, highest_claim(seen)));
}

}  // namespace baokeeper::workload
