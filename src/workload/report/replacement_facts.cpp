#include "replacement_facts.hpp"

#include "../storage/decide_storage.hpp"

#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// `edited`: spec.storage asks for other volumes, so the request alone is not the cause.
std::string ways_out(const api::Cluster& cluster,
                     const api::Replacement& replacement,
                     bool edited) {
  const std::string more = manual_page("docs/operations/volumes.md#when-it-fails");
  const char* const give_up =
      edited ? "take the edit of spec.storage back" : "remove spec.storage.replace";
  if (replacement.reason == "DataDoesNotFit" || replacement.reason == "ReplacementImpossible") {
    return fmt::format(
        "It begins again when you have changed that. To give up, {}. More: {}.", give_up, more);
  }
  const bool lacked_servers =
      replacement.reason == "ClusterNotReady" || replacement.reason == "ExecutorLoginFailed";
  return fmt::format(
      "To try again: {}. {}To give up, {}. More: {}.",
      api::replace_command(cluster.key.namespace_, cluster.key.name, replacement.server),
      lacked_servers ? way_without_leader(cluster) + " " : "",
      give_up,
      more);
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
    facts.needs_person = true;
    message = fmt::format("{} does not get on ({}): {} {}",
                          what,
                          status.failure->reason,
                          as_sentence(status.failure->message),
                          ways_out(cluster, replacement, !replacement.requested));
  } else if (status.paused_at) {
    message = fmt::format("{} stands still. {}", what, status.waiting_for);
  } else if (status.phase == api::BlueGreenPhase::RollingBack ||
             status.phase == api::BlueGreenPhase::RollbackCleanup) {
    message = fmt::format("{} is being rolled back: {}", what, status.rollback_message);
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
                          fmt::format("The volumes were not replaced ({}): {} {}",
                                      last->reason,
                                      last->message,
                                      ways_out(cluster, *last, edited))},
            .needs_person = true};
  }
  if (!edited && !api::is_new_request(wanted, last)) {
    return {.condition = last ? ended_replacement(*last) : status::Replacing{}};
  }
  if (api::is_in(api::State::Standby, cluster)) {
    return {.condition = {false,
                          "ReplacementFailed",
                          api::why_no_standby_replaces() +
                              " Remove spec.storage.replace, or it begins after a switch-over."},
            .needs_person = true};
  }
  const auto blocker = api::blocker(api::Action::ReplaceVolumes, cluster, known);
  return {.condition = {false,
                        "ReplacementPending",
                        blocker ? "The replacement of volumes has not begun. " + blocker->message()
                                : "The replacement of volumes is about to begin."},
          .is_pending = true};
}

}  // namespace baokeeper::workload
