#include "diverged.hpp"

#include "../recovery/decide.hpp"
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
  return go_on(recovery::with_rejoin(std::move(record), seen.free_generation, seen.now),
               "StandbyPhase",
               "A person made this site the standby. The servers stop, their volumes are kept "
               "aside, and new ones join.");
}

std::string choices_of_standby(const Observation& seen) {
  return fmt::format(
      "this standby may have writes that the primary has lost. To keep them, promote it, and then "
      "rejoin the other site: kubectl baokeeper recover {0} -n {1}. To give them up: kubectl "
      "baokeeper rejoin {0} -n {1}",
      seen.cluster,
      seen.namespace_);
}

std::string why_ahead_diverges(const Observation& seen) {
  return "The primary seems to have gone on from older data than the servers here had, so " +
         choices_of_standby(seen);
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
                            "come from a backup of this site as the primary. To make this site the "
                            "standby: kubectl baokeeper rejoin {} -n {}",
                            seen.peer_leader,
                            seen.cluster,
                            seen.namespace_));
  }
  if (standby_of(record).was_ahead) {
    return wait(std::move(record), "SitesDiverged", why_ahead_diverges(seen));
  }
  if (!standby_of(record).cannot_forward_to.empty()) {
    return wait(
        std::move(record),
        "SitesDiverged",
        fmt::format("The servers here cannot forward to {}. If the primary came back from a "
                    "backup of its volumes, their data differs from its data; replace it: "
                    "kubectl baokeeper rejoin {} -n {}. Otherwise check that they reach it "
                    "on port 8201.",
                    seen.peer_leader,
                    seen.cluster,
                    seen.namespace_));
  }
  if (standby_of(record).phase == StandbyPhase::Following) {
    return wait(
        std::move(record),
        "SitesDiverged",
        fmt::format("{} leads {}, so {}",
                    seen.peer_leader,
                    has_other_data(seen) ? "a cluster with other data" : "without the servers here",
                    choices_of_standby(seen)));
  }
  const std::string state =
      has_other_data(seen) ? fmt::format("{} leads a cluster with other data.", seen.peer_leader)
      : seen.our_leader.empty()
          ? fmt::format("{} leads without the servers here.", seen.peer_leader)
          : fmt::format(
                "Both sites lead and take writes: {} here, and {}. Their data cannot be merged.",
                seen.our_leader,
                seen.peer_leader);
  return wait(std::move(record),
              "SitesDiverged",
              fmt::format("{} On the site whose writes you give up, run kubectl baokeeper rejoin. "
                          "Here that is: kubectl baokeeper rejoin {} -n {}",
                          state,
                          seen.cluster,
                          seen.namespace_));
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
    status.waiting_for = why_ahead_diverges(seen);
    return;
  }
  status.waiting_for =
      leads ? fmt::format(
                  "{0} has led without the servers here, and has not joined them since. No server "
                  "answers as its leader now. On the site whose writes you give up, run kubectl "
                  "baokeeper rejoin. If {0} is gone for good, remove spec.standby.",
                  peer)
            : fmt::format("{} has led without the servers here, so {}{}",
                          peer,
                          choices_of_standby(seen),
                          seen.peer_trouble.empty() ? "" : ". " + seen.peer_trouble);
}

}  // namespace baokeeper::operations::standby
