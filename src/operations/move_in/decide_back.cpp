#include "decide_back.hpp"

#include "decide_joining.hpp"

#include <algorithm>

namespace baokeeper::operations::move_in {
namespace {

using api::BlueGreenPhase;
using api::MoveInStatus;

/// Autopilot takes no vote from a server that is away. Once all old servers vote again, such a new
/// one leaves Raft with its vote, as far as the quorum allows.
bool leaves_with_vote(const MoveInStatus& status, const Observation& seen, int ordinal) {
  const auto server = seen.ours.servers.find(ordinal);
  const bool is_away =
      server == seen.ours.servers.end() || !server->second.answered || !server->second.initialized;
  return is_away && std::ranges::all_of(status.old_servers, [&seen](const api::OldServer& old) {
           const auto* peer = peer_of(seen, old.id);
           return peer == nullptr || peer->voter;
         });
}

/// Whether a new server has to lose its vote before the new servers leave. `or_due`: also one that
/// autopilot is about to give a vote.
bool has_vote_to_lose(const MoveInStatus& status, const Observation& seen, bool or_due) {
  for (int ordinal = 0; ordinal < size_of(seen); ++ordinal) {
    const std::string id = seen.ours.pod_name(ordinal);
    const auto* peer = peer_of(seen, id);
    const bool votes = or_due ? is_vote_due(seen, id) : peer != nullptr && peer->voter;
    if (votes && !leaves_with_vote(status, seen, ordinal)) {
      return true;
    }
  }
  return false;
}

}  // namespace

Step decide_rolling_back(const MoveInStatus& status, const Observation& seen) {
  const auto leader = leader_in(seen);
  if (!seen.raft || !leader) {
    return wait_for_leader(seen);
  }
  if (data_has_our_seal(status, seen)) {  // an election came first
    return advance(BlueGreenPhase::Promoting);
  }
  return !leader->ours && !has_vote_to_lose(status, seen, true)
             ? advance(BlueGreenPhase::RollbackCleanup)
             : move_peers("repair-consensus", "Votes and leadership go back to the old servers.");
}

Step decide_removal(const MoveInStatus& status, const Observation& seen) {
  const auto leader = leader_in(seen);
  if (!seen.raft || !leader) {
    return wait_for_leader(seen);
  }
  if (leader->ours || has_vote_to_lose(status, seen, false)) {
    return advance(BlueGreenPhase::RollingBack);
  }
  if (any_listed(seen, true)) {
    return move_peers("remove-peers", "The new servers leave Raft.");
  }
  if (!status.removing) {
    return note(Note::BeginRemoval, "No new server is in Raft any more, so they are deleted.");
  }
  if (seen.initialized) {
    return wait("RollbackCleanupPeerRemovalFailed",
                "The operator notes that this cluster has no data any more.");
  }
  if (seen.ours.stateful_set) {
    return seen.ours.stateful_set->deleting
               ? wait("RollbackCleanupPeerRemovalFailed", "The StatefulSet is ending.")
               : act(Act::DeleteWorkload, "Delete the StatefulSet of the new servers.");
  }
  if (!seen.ours.pods.empty()) {
    return wait("RollbackCleanupPeerRemovalFailed", "The new servers' pods are ending.");
  }
  const bool any_volume =
      std::ranges::any_of(seen.ours.claims, [](const auto& entry) { return entry.second.ours; });
  if (any_volume) {
    return act(Act::DeleteVolumes, "Delete the volumes of the new servers.");
  }
  Step step;
  step.kind = Step::Kind::GiveUp;
  step.reason = "RollbackRequested";
  step.message = "The old servers serve as before, and the new ones are gone.";
  return step;
}

}  // namespace baokeeper::operations::move_in
