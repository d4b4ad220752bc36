#include "diverged.hpp"

#include "../recovery/decide.hpp"
#include "../recovery/next_status.hpp"
#include "next_status.hpp"

#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::standby {
namespace {

using api::StandbyPhase;
using api::StandbyStatus;

Step rejoin(Record record, const Observation& seen) {
  StandbyStatus& status = standby_of(record);
  status.nonce = recovery::new_nonce(seen.cluster_uid, status.nonce, seen.now);
  status.message.clear();
  return go_on(recovery::with_rejoin(std::move(record), seen.free_generation, seen.now),
               "StandbyPhase",
               "A person made this site the standby. The servers stop, their volumes are kept "
               "aside, and new ones join.");
}

constexpr std::string_view kChoiceOfStandby =
    "This standby may have writes that the primary has lost. Choose which data to keep.";
/// A deleted server may still answer for a moment, also at the other site.
constexpr std::chrono::seconds kTimeToFallSilent{5};
/// The other site may be electing a leader.
constexpr std::chrono::seconds kRejoinPatience{30};

std::string why_ahead_diverges() {
  return fmt::format("The primary seems to have gone back to older data. {}", kChoiceOfStandby);
}

}  // namespace

bool has_other_data(const Observation& seen) {
  const std::string& theirs = seen.theirs.at(seen.peer_leader).cluster_id;
  return std::ranges::any_of(seen.ours.servers, [&theirs](const auto& entry) {
    return !entry.second.cluster_id.empty() && entry.second.cluster_id != theirs;
  });
}

bool waits_on_restored_volumes(const Observation& seen) {
  return std::ranges::any_of(seen.ours.pods,
                             [](const auto& entry) { return entry.second.behind_standby; });
}

bool all_ours_listed(const Observation& seen, bool as_voters) {
  return std::ranges::all_of(seen.our_ids(), [&](const std::string& id) {
    const auto* entry = servers::find_peer(seen.raft, id);
    return entry != nullptr && (entry->voter || !as_voters);
  });
}

bool member_answers(const StandbyStatus& status, const Observation& seen) {
  return std::ranges::any_of(status.peer_servers, [&seen](const auto& member) {
    const auto answer = seen.theirs.find(member.name);
    return answer != seen.theirs.end() && answer->second.answered;
  });
}

Step decide_diverged(Record record, const Observation& seen) {
  if (seen.rejoin_request == standby_of(record).nonce) {
    return rejoin(std::move(record), seen);
  }
  if (waits_on_restored_volumes(seen)) {
    return wait(std::move(record),
                "SitesDiverged",
                fmt::format("{} leads, so the servers here do not start on their volumes, which "
                            "come from a backup of this site as the primary.",
                            seen.peer_leader));
  }
  if (standby_of(record).was_ahead) {
    return wait(std::move(record), "SitesDiverged", why_ahead_diverges());
  }
  if (!standby_of(record).cannot_forward_to.empty()) {
    return wait(
        std::move(record),
        "SitesDiverged",
        fmt::format("The servers here cannot forward requests to {}. Either port 8201 is blocked, "
                    "or the primary came back from a backup of its volumes and has other data.",
                    seen.peer_leader));
  }
  if (standby_of(record).phase == StandbyPhase::Following) {
    return wait(
        std::move(record),
        "SitesDiverged",
        fmt::format("{} leads {}. {}",
                    seen.peer_leader,
                    has_other_data(seen) ? "a cluster with other data" : "without the servers here",
                    kChoiceOfStandby));
  }
  const std::string state =
      has_other_data(seen) ? fmt::format("{} leads a cluster with other data.", seen.peer_leader)
      : seen.our_leader.empty()
          ? fmt::format("{} leads without the servers here.", seen.peer_leader)
          : fmt::format(
                "Both sites lead and take writes: {} here, and {}. Their data cannot be merged.",
                seen.our_leader,
                seen.peer_leader);
  return wait(std::move(record), "SitesDiverged", state + " Choose which site's data to keep.");
}

void keep_diverged(StandbyStatus& status, const std::string& peer, const Observation& seen) {
  const bool leads = status.phase == StandbyPhase::Leading;
  const bool joined =
      seen.raft && (leads ? member_answers(status, seen) : all_ours_listed(seen, false));
  const bool is_ahead = status.was_ahead || !status.cannot_forward_to.empty();
  if ((joined && !is_ahead) || status.has_diverged()) {
    return;
  }
  status.waiting_reason = "SitesDiverged";
  if (is_ahead) {
    status.waiting_for = why_ahead_diverges();
    return;
  }
  status.waiting_for =
      leads ? fmt::format(
                  "{} has led without the servers here, and has no leader that answers "
                  "now. Choose which site's data to keep.",
                  peer)
            : fmt::format("{} has led without the servers here. {}", peer, kChoiceOfStandby);
}

Step decide_stopped_rejoin(Record record, const Observation& seen) {
  api::RecoveryStatus& rejoining = recovery::recovery_of(record);
  const auto stopped_for = seen.now - rejoining.phase_started_at;
  if (seen.paused || seen.deleting || stopped_for < kTimeToFallSilent) {
    return go_on(std::move(record));
  }
  if (!seen.peer_leader.empty()) {
    rejoining.approved_at = std::chrono::floor<std::chrono::seconds>(seen.now);
    return go_on(std::move(record));
  }
  if (seen.peer && stopped_for < kRejoinPatience) {
    return go_on(std::move(record));
  }
  const std::string words =
      "The other site no longer leads, perhaps because it was rejoined too. The rejoin is taken "
      "back, and the servers here start again with their data. Rejoin only one site.";
  rejoining = recovery::with_only_generation(rejoining);
  rejoining.message = words;
  if (seen.peer) {
    standby_of(record).peer_leader.clear();
    standby_of(record).message = words;
    keep_diverged(standby_of(record), seen.peer->name, seen);
  }
  return go_on(std::move(record), "SwitchOverRefused", words);
}

}  // namespace baokeeper::operations::standby
