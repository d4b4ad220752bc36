#include "replacement_facts.hpp"

#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

constexpr std::size_t kLongestReplacementCause = 180;

api::WayOut way_to_give_up(bool edited) {
  return edited ? api::WayOut{api::Remedy::EditSpec,
                              "spec.storage",
                              "",
                              "To give up, take the edit back"}
                : api::WayOut{api::Remedy::EditSpec, "spec.storage.replace", "null", "To give up"};
}

/// `edited`: spec.storage asks for other volumes, so the request alone is not the cause.
std::vector<api::WayOut> ways_to_replace(const api::Cluster& cluster,
                                         const Reason& reason,
                                         const std::string& server,
                                         bool edited) {
  using enum api::Remedy;
  const api::WayOut give_up = way_to_give_up(edited);
  if (reason == "DataDoesNotFit") {
    return {{EditSpec, "spec.storage.size"}, give_up};
  }
  if (reason == "ReplacementImpossible") {
    const bool has_room_for_names = !api::fitting_revision(cluster.key.name, "0000").empty();
    return has_room_for_names
               ? std::vector<api::WayOut>{{Replace,
                                           "",
                                           "",
                                           "To give all servers new volumes instead"},
                                          give_up}
               : std::vector{give_up};
  }
  std::vector<api::WayOut> ways{{Replace, server, "", "Once the cause is put right"}};
  if (reason == "ClusterNotReady" || reason == "ExecutorLoginFailed") {
    ways.push_back(
        {CreateLogin, "", "", "First, if a server leads and refuses the operator's login"});
    ways.push_back({Recover, "", "", "Only if full volumes leave no leader"});
  }
  ways.push_back(give_up);
  return ways;
}

ReplacementFacts running_replacement(const api::Cluster& cluster,
                                     const api::BlueGreenStatus& status) {
  const api::Replacement& replacement = *status.replacement;
  const std::string what =
      replacement.server.empty()
          ? std::string("The move to new volumes")
          : fmt::format("The replacement of the volume of {}", replacement.server);
  ReplacementFacts facts{.condition = {true, "ReplacingVolumes", {}}};
  std::string& message = facts.condition.message;
  if (status.failure) {
    facts.ways = ways_to_replace(
        cluster, status.failure->reason, replacement.server, !replacement.requested);
    facts.server = replacement.server;
    message = fmt::format("{} has stopped ({}): {}",
                          what,
                          status.failure->reason,
                          abridged(as_sentence(status.failure->message), kLongestReplacementCause));
  } else if (status.paused_at) {
    message = fmt::format(
        "{} stands still. {}", what, abridged(status.waiting_for, kLongestReplacementCause));
  } else if (status.phase == api::BlueGreenPhase::RollingBack ||
             status.phase == api::BlueGreenPhase::RollbackCleanup) {
    message = fmt::format("{} is being rolled back: {}",
                          what,
                          abridged(status.rollback_message, kLongestReplacementCause));
  } else {
    message = what + " is under way; status.blueGreen shows where it is and what it waits for.";
  }
  return facts;
}

status::Replacing ended_replacement(const api::Replacement& last) {
  using enum api::Replacement::Result;
  if (last.result == Succeeded) {
    return {false, "VolumesReplaced", last.message};
  }
  if (last.reason == "RecoveringQuorum") {
    return {false, "ReplacementCancelled", last.message};
  }
  if (last.result == Failed || last.result == Cancelled) {
    return {false,
            "ReplacementCancelled",
            fmt::format("The last replacement {}, and its edit was taken back.",
                        last.result == Failed ? "failed" : "was cancelled")};
  }
  return {};
}

}  // namespace

ReplacementFacts replacement_facts(const api::Cluster& cluster,
                                   bool edited,
                                   const api::Circumstances& known) {
  const auto status = api::blue_green_status(cluster);
  if (status && api::replaces_volumes(*status)) {
    return running_replacement(cluster, *status);
  }
  const auto last = status ? status->replacement : std::nullopt;
  const api::WantedVolumes wanted = api::wanted_volumes(cluster);
  if (api::still_stands(last, wanted, edited)) {
    return {.condition = {false,
                          "ReplacementFailed",
                          fmt::format("The volumes were not replaced ({}): {}",
                                      last->reason,
                                      abridged(last->message, kLongestReplacementCause))},
            .ways = ways_to_replace(cluster, last->reason, last->server, edited),
            .server = last->server};
  }
  if (!edited && !api::is_new_request(wanted, last)) {
    return {.condition = last ? ended_replacement(*last) : status::Replacing{}};
  }
  if (api::is_in(api::State::Standby, cluster)) {
    return {.condition = {false,
                          "ReplacementFailed",
                          "The operator replaces no volumes of a standby. Remove "
                          "spec.storage.replace, or it begins after a switch-over."},
            .ways = {{api::Remedy::EditSpec, "spec.storage.replace", "null"}}};
  }
  const auto blocker = api::blocker(api::Action::ReplaceVolumes, cluster, known);
  return {.condition = {false,
                        "ReplacementPending",
                        blocker ? "The replacement of volumes has not begun. " + blocker->message()
                                : "The replacement of volumes is about to begin."},
          .is_pending = true};
}

}  // namespace baokeeper::workload
