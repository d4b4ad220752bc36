#include "decide.hpp"

#include "../recovery/decide.hpp"
#include "diverged.hpp"
#include "next_status.hpp"

#include "baokeeper/base/sentences.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::standby {
namespace {

using api::StandbyPhase;
using api::StandbyStatus;

/// How long a request waits for servers that are not fit, before it is refused.
constexpr std::chrono::seconds kSwitchPatience{30};
/// So long the site that takes the votes may also give them back undisturbed.
constexpr std::chrono::minutes kHandOverPatience{1};
constexpr std::size_t kLongestAnswer = 120;  // of OpenBao, in a message

Step move_peers(Record record, std::string action) {
  Step step = go_on(std::move(record));
  step.act = Act::MovePeers;
  step.subject = std::move(action);
  return step;
}

Step refuse(Record record, const Observation& seen, const std::string& why) {
  StandbyStatus& status = standby_of(record);
  status.nonce = recovery::new_nonce(seen.cluster_uid, status.nonce, seen.now);
  status.switch_requested_at.reset();
  constexpr std::size_t kLongestRefusal = 230;
  status.message = abridged(why, kLongestRefusal);
  std::string told = status.message + " Nothing has changed, and the request is dropped.";
  return go_on(std::move(record), "SwitchOverRefused", std::move(told));
}

/// A request outlasts a missed answer, but must not act long after the person has left.
Step wait_or_refuse(Record record, const Observation& seen, const std::string& why) {
  StandbyStatus& status = standby_of(record);
  const WallTime asked =
      status.switch_requested_at.value_or(std::chrono::floor<std::chrono::seconds>(seen.now));
  status.switch_requested_at = asked;
  return seen.now - asked >= kSwitchPatience ? refuse(std::move(record), seen, why)
                                             : wait(std::move(record), {}, why);
}

bool any_votes(const std::vector<servers::Peer>& entries) {
  return std::ranges::any_of(entries, &servers::Peer::voter);
}

/// Autopilot gives a vote to a server that joined at the same moment as another, and to all of
/// them after the restore of a snapshot from before they joined.
bool is_vote_due(const Observation& seen) {
  const auto ids = seen.our_ids();
  return std::ranges::any_of(seen.listed(seen.domain), [&ids](const servers::Peer& peer) {
    return peer.voter || (is_vote_due(peer) && std::ranges::count(ids, peer.name) > 0);
  });
}

Step await_login(Record record, const Observation& seen) {
  return seen.login_trouble.empty()
             ? go_on(std::move(record))
             : wait(std::move(record),
                    "StandbyLoginRefused",
                    fmt::format("The operator cannot read Raft's members, and needs an "
                                "administrator's token: {}",
                                abridged(as_sentence(seen.login_trouble), kLongestAnswer)));
}

Step decide_leading(Record record, const api::PeerSite& peer, const Observation& seen) {
  const StandbyStatus& status = standby_of(record);
  if (seen.switch_request == status.nonce) {
    return refuse(std::move(record), seen, "This cluster is the primary: ask the standby.");
  }
  if (!seen.peer_leader.empty()) {
    const std::string host = seen.peer_leader + "." + peer.domain();
    const bool follows = std::ranges::any_of(
        seen.ours.servers, [&host](const auto& entry) { return entry.second.leader_host == host; });
    return follows && seen.our_leader.empty() ? advance(std::move(record),
                                                        StandbyPhase::HandingOver,
                                                        seen,
                                                        seen.peer_leader + " leads now.")
                                              : decide_diverged(std::move(record), seen);
  }
  if (seen.our_leader.empty() || !seen.raft) {
    return await_login(std::move(record), seen);
  }
  if (status.peer_servers.empty()) {
    return wait(
        std::move(record),
        "StandbyMissing",
        fmt::format("No server of {} is in Raft, so this cluster has no standby. Create it, "
                    "or read its conditions.",
                    peer.name));
  }
  if (!member_answers(status, seen)) {
    return wait(std::move(record),
                "StandbyMissing",
                fmt::format("No server of {} that is in Raft answers the operator.{}{}",
                            peer.name,
                            seen.peer_trouble.empty() ? "" : " ",
                            seen.peer_trouble));
  }
  return go_on(std::move(record));
}

Step decide_taking_over(Record record, const api::PeerSite& peer, const Observation& seen) {
  if (!seen.raft) {
    return wait(
        std::move(record),
        "StandbyBlocked",
        "Both sites may have votes, and no leader answers. The switch-over goes on when the link "
        "and the servers are back.");
  }
  const bool we_lead = !seen.our_leader.empty();
  if (we_lead && !any_votes(seen.listed(peer.domain()))) {
    return advance(std::move(record),
                   StandbyPhase::Leading,
                   seen,
                   seen.our_leader + " leads, and only the servers here vote.");
  }
  if (!seen.deleting && !seen.switch_request.empty()) {
    return move_peers(std::move(record), all_ours_listed(seen, true) ? "demote" : "promote");
  }
  return we_lead || is_vote_due(seen)
             ? move_peers(std::move(record), "repair-consensus")
             : advance(std::move(record),
                       StandbyPhase::Following,
                       seen,
                       "The switch-over was taken back, and only the peer's servers vote.");
}

Step await_primary(Record record, const api::PeerSite& peer, const Observation& seen) {
  const bool has_rejoined = record.recovery && record.recovery->rejoin &&
                            standby_of(record).phase == StandbyPhase::Joining;
  std::string words =
      has_rejoined ? fmt::format(
                         "This site has set its data aside to rejoin {0}, but no server of {0} "
                         "answers as leader. Both sites may be stopped.",
                         peer.name)
                   : fmt::format("No server of {} answers as leader.", peer.name);
  words += seen.peer_trouble.empty() ? "" : " " + seen.peer_trouble;
  return wait(std::move(record), "PrimaryUnreachable", std::move(words));
}

Step report_lag(Record record) {
  return wait(std::move(record),
              "StandbyLagging",
              "The standby is more than spec.standby.maxLagSeconds behind. Check that the "
              "primary's servers reach the servers here on port 8201.");
}

bool has_outsider(const Observation& seen) {
  return std::ranges::any_of(seen.ours.servers, [&seen](const auto& entry) {
    const ServerView& server = entry.second;
    return entry.first < seen.replicas && server.answered && !server.sealed && seen.raft &&
           servers::find_peer(seen.raft, seen.ours.pod_name(entry.first)) == nullptr;
  });
}

/// A person asks for the votes.
Step decide_switch(Record record, const Observation& seen) {
  const std::string why = why_no_switch(seen);
  return why.empty()
             ? advance(std::move(record),
                       StandbyPhase::TakingOver,
                       seen,
                       "A person asked for a switch-over. The votes move to the servers here.")
             : wait_or_refuse(std::move(record), seen, why);
}

/// Joining, Following and HandingOver, while a server of the peer leads.
Step decide_led(Record record, const Observation& seen) {
  const StandbyStatus status = standby_of(record);
  // A primary that came back from a snapshot or a survivor has the same cluster ID and may have a
  // higher index, so nothing proves that it has every write that the servers here have.
  if (has_other_data(seen) || has_outsider(seen) || status.was_ahead ||
      !status.cannot_forward_to.empty() || waits_on_restored_volumes(seen)) {
    return decide_diverged(std::move(record), seen);
  }
  if (!seen.raft) {
    auto joining = seen.initialized ? std::nullopt : decide_servers(record, seen);
    return joining ? std::move(*joining) : await_login(std::move(record), seen);
  }
  if (is_vote_due(seen)) {
    const bool waits = status.phase == StandbyPhase::HandingOver &&
                       seen.now - status.phase_started_at < kHandOverPatience;
    return waits ? go_on(std::move(record)) : move_peers(std::move(record), "join");
  }
  if (status.phase == StandbyPhase::HandingOver) {
    record.upgrade.reset();  // it would wait for a leader here, and hold every restart back
    release_upgrade_lock(record);
    return advance(
        std::move(record), StandbyPhase::Following, seen, "No server here votes any more.");
  }
  if (auto step = decide_servers(record, seen)) {
    return std::move(*step);
  }
  if (status.phase == StandbyPhase::Joining) {
    for (int ordinal = 0; ordinal < seen.replicas; ++ordinal) {
      if (servers::not_up(seen.ours, ordinal) || !all_ours_listed(seen, false)) {
        return go_on(std::move(record));
      }
    }
    return advance(std::move(record),
                   StandbyPhase::Following,
                   seen,
                   "Every server has joined without a vote.");
  }
  return status.behind_since ? report_lag(std::move(record)) : go_on(std::move(record));
}

Step decide_following(Record record, const api::PeerSite& peer, const Observation& seen) {
  const StandbyStatus& status = standby_of(record);
  if (!seen.our_leader.empty()) {
    return advance(std::move(record), StandbyPhase::Leading, seen, seen.our_leader + " leads.");
  }
  if (!seen.spec) {
    return wait(
        std::move(record),
        "StandbyBlocked",
        "spec.standby was removed, and no server here has a vote. Put it back. To make this "
        "cluster the primary, switch over first.");
  }
  if (seen.switch_request == status.nonce) {
    const bool lags = status.behind_since.has_value();
    Step step = decide_switch(std::move(record), seen);
    // A request does not make a standby healthy.
    if (seen.peer_leader.empty()) {
      step.next = await_primary(std::move(step.next), peer, seen).next;
    } else if (lags && standby_of(step.next).phase == StandbyPhase::Following) {
      step.next = report_lag(std::move(step.next)).next;
    }
    return step;
  }
  auto release = decide_release(record, seen);
  if (release && !release->event.empty()) {
    return std::move(*release);
  }
  if (seen.peer_leader.empty()) {
    return await_primary(std::move(record), peer, seen);
  }
  Step step = decide_led(std::move(record), seen);
  const bool is_quiet =
      step.act == Act::None && step.event.empty() && standby_of(step.next).waiting_reason.empty();
  return is_quiet && release ? std::move(*release) : std::move(step);
}

/// `diverged`: the last iteration reported SitesDiverged.
Step decide_phase(Record record,
                  const api::PeerSite& peer,
                  bool diverged,
                  const Observation& seen) {
  StandbyStatus& status = standby_of(record);
  const bool leads = status.phase == StandbyPhase::Leading;
  if (seen.rejoin_request == status.nonce) {
    if (!diverged) {
      return refuse(
          std::move(record), seen, "The sites have not diverged, so there is nothing to rejoin.");
    }
    if (seen.peer_leader.empty()) {
      return wait_or_refuse(
          std::move(record),
          seen,
          fmt::format("No server of {} answers as leader, so there is nothing to join.",
                      peer.name));
    }
    if (!leads) {
      return decide_diverged(std::move(record), seen);
    }
  } else if (seen.switch_request != status.nonce) {
    status.switch_requested_at.reset();
  } else if (diverged) {
    return refuse(
        std::move(record), seen, "The sites have diverged, so the votes cannot move between them.");
  }
  if (status.phase == StandbyPhase::TakingOver) {
    return decide_taking_over(std::move(record), peer, seen);
  }
  return leads ? decide_leading(std::move(record), peer, seen)
               : decide_following(std::move(record), peer, seen);
}

}  // namespace

Step decide(const Record& before, const Observation& seen) {
  Record record = before;
  if (record.recovery && recovery::awaits_peer_leader(*record.recovery)) {
    return decide_stopped_rejoin(std::move(record), seen);
  }
  if (!seen.peer) {
    record.standby.reset();
    return go_on(std::move(record));
  }
  if (!record.standby || record.standby->nonce.empty()) {
    if (!record.standby && !seen.awaits_peer && !seen.initialized && !seen.returning) {
      return go_on(std::move(record));  // a primary that is being created
    }
    const StandbyPhase first = record.standby     ? record.standby->phase
                               : seen.awaits_peer ? StandbyPhase::Joining
                                                  : StandbyPhase::Leading;
    standby_of(record).peer = seen.peer;
    return advance(
        std::move(record), first, seen, fmt::format("The peer is {}.", seen.peer->domain()));
  }
  StandbyStatus& status = standby_of(record);
  // While both sites vote, a cut link stops both. So neither a pause nor a deletion holds that up.
  if (status.phase != StandbyPhase::TakingOver && (seen.paused || seen.deleting)) {
    return go_on(std::move(record));
  }
  note_observation(status, seen);
  // What this look has found counts at once, or a request that waits would be carried out.
  const bool diverged = (before.standby && before.standby->has_diverged()) || status.was_ahead ||
                        !status.cannot_forward_to.empty();
  const StandbyPhase phase = status.phase;
  Step step = decide_phase(std::move(record), *seen.peer, diverged, seen);
  // status.recovery.rejoin stays set after a rejoin has ended.
  const bool rejoins = step.next.recovery && step.next.recovery->rejoin &&
                       step.next.recovery->phase != api::RecoveryPhase::Idle;
  if (diverged && !rejoins && standby_of(step.next).phase == phase) {
    keep_diverged(standby_of(step.next), seen.peer->name, seen);
  }
  return step;
}

}  // namespace baokeeper::operations::standby
