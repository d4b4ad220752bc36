// The phases in which Green is built beside a Blue that serves: nothing here changes a vote.
#include "../volumes/decide.hpp"
#include "decide_phases.hpp"
#include "preflight.hpp"
#include "snapshot_gate.hpp"

#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;

Step make_commit(Node node) {
  Step step = act(Act::MakeCommit);
  step.side = node.side;
  step.ordinal = node.ordinal;
  return step;
}

/// A Green server of another version than it should be.
std::optional<Trouble> wrong_version(const Mesh& mesh, const Observation& seen) {
  const auto& skipped = seen.wish.skip_checks;
  if (std::find(skipped.begin(), skipped.end(), "ImageMatchesVersion") != skipped.end()) {
    return std::nullopt;
  }
  for (const auto& [ordinal, server] : seen.green.servers) {
    if (server.answered && !server.version.empty() &&
        !same_version(server.version, mesh.colour(Side::Green).version)) {
      return Trouble{"ImageVersionMismatch",
                     fmt::format("{} runs {}, not {}: the image is of another version.",
                                 mesh.name({Side::Green, ordinal}),
                                 server.version,
                                 mesh.colour(Side::Green).version),
                     ordinal};
    }
  }
  return std::nullopt;
}

/// Where several servers join at once, autopilot now and then takes one for a voter that asked for
/// no vote. The Job that sees them join takes it back.
Step votes_early(const BlueGreenStatus& status) {
  Step step = advance(BlueGreenPhase::JoiningMesh);
  step.announce = fmt::format(
      "A server of {} gets a vote before it was promoted, from autopilot or a person: it is taken "
      "back.",
      status.green.version);
  return step;
}

/// What ends an attempt at once while Green is built. Nothing: it goes on.
std::optional<Trouble> hopeless(const Mesh& mesh, const Observation& seen) {
  if (auto trouble = filled_green(seen)) {
    return trouble;
  }
  if (seen.green.stateful_set && !seen.green.stateful_set->ours) {
    return Trouble{
        "GreenNameTaken",
        "A StatefulSet with the name that the new servers need exists, and is not this cluster's.",
        -1};
  }
  if (auto trouble = mesh.broken(Side::Green)) {
    return trouble;
  }
  if (auto trouble = mesh.failed_setup(Side::Green)) {
    return trouble;
  }
  return wrong_version(mesh, seen);
}

std::optional<Step> ends_early(const Record& record, const Mesh& mesh, const Observation& seen) {
  // A Green server that had no business to vote came to lead: forward is all that is left.
  if (mesh.any_voter(Side::Green) && is_closed(*record.blue_green, seen)) {
    Step step = advance(BlueGreenPhase::Promoting);
    step.announce = fmt::format(
        "A server of {} became leader before it was promoted. The upgrade cannot be rolled back "
        "any more, so it goes on at once.",
        record.blue_green->green.version);
    return step;
  }
  const auto why = hopeless(mesh, seen);
  return why ? std::optional(unwind(record, seen, why->reason, why->message)) : std::nullopt;
}

}  // namespace

std::optional<Step> missing_commit(const Mesh& mesh) {
  for (const Side side : {Side::Green, Side::Blue}) {
    if (const auto node = mesh.lacking_commit(side); node && mesh.leader()) {
      return make_commit(*node);
    }
  }
  return std::nullopt;
}

Step decide_preflight(const Record& record, const Observation& seen) {
  const auto result = preflight(record, seen);
  using Kind = phased::PreflightResult::Kind;
  Step step;
  if (result.kind == Kind::Refused) {
    step = unwind(record, seen, result.reason, result.message);
  } else if (result.kind == Kind::Waiting) {
    const BlueGreenStatus& status = *record.blue_green;
    const Mesh mesh(status, seen);
    const auto lacking = mesh.lacking_commit(Side::Blue);
    const bool may_help = lacking && mesh.leader() && seen.login && seen.login->ok;
    step = may_help ? make_commit(*lacking) : wait(result.reason, result.message);
  } else if (replaces_volumes(*record.blue_green)) {
    step = advance(BlueGreenPhase::Measuring);
  } else {
    step = advance(needs_snapshot(record, seen) ? BlueGreenPhase::Snapshot
                                                : BlueGreenPhase::DeployingGreen);
  }
  step.checks = result.checks;
  return step;
}

Step decide_deploying(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  if (auto step = ends_early(record, mesh, seen)) {
    return *step;
  }
  const auto& workload = seen.green.stateful_set;
  if (!workload || workload->deleting || workload->image != status.green.image) {
    return wait("GreenNotReady", "The StatefulSet of Green is not there yet.");
  }
  if (const auto trouble = mesh.any_not_up(Side::Green)) {
    return wait("GreenNotReady", trouble->message);
  }
  return advance(BlueGreenPhase::JoiningMesh);
}

Step decide_joining(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  if (auto step = ends_early(record, mesh, seen)) {
    return *step;
  }
  if (is_job_done(status, seen)) {
    return advance(BlueGreenPhase::Syncing);
  }
  const bool votes_early = mesh.any_vote_due(Side::Green);
  if (!votes_early && counted_time(status, status.phase_started_at, seen.now) < kJoinsByItself) {
    Step step = wait("GreenNotJoined", "Green servers are joining.");
    step.until = status.phase_started_at + status.paused + kJoinsByItself;
    return step;
  }
  return begin_job(record, seen);
}

std::optional<Step> decide_dropped_green(const Record& record, const Observation& seen) {
  const Mesh mesh(*record.blue_green, seen);
  for (int ordinal = 0; mesh.leader() && ordinal < mesh.replicas(Side::Green); ++ordinal) {
    const Node node{Side::Green, ordinal};
    const auto server = seen.green.servers.find(ordinal);
    const bool is_back = server != seen.green.servers.end() && server->second.answered &&
                         server->second.initialized && !server->second.sealed;
    if ((is_back || mesh.is_lost(node)) && mesh.peer(node) == nullptr) {
      return unwind_if(seen.wish.back_on_job_failure,
                       record,
                       seen,
                       "NotInRaft",
                       fmt::format("A new server was removed from Raft, and it cannot "
                                   "join again with its data. {}",
                                   mesh.not_caught_up(node)->message));
    }
  }
  return std::nullopt;
}

Step decide_syncing(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  if (auto step = ends_early(record, mesh, seen)) {
    return *step;
  }
  if (const auto step = decide_dropped_green(record, seen)) {
    return *step;
  }
  if (mesh.any_vote_due(Side::Green) && !status.promotion_approved_at) {
    return votes_early(status);
  }
  if (const auto step = missing_commit(mesh)) {
    return *step;
  }
  if (const auto trouble = mesh.any_not_caught_up(Side::Green)) {
    return status.synced_since ? note(Note::Unsynced, trouble->message) : wait(*trouble);
  }
  if (!status.synced_since) {
    return note(Note::Synced, "Every Green server is caught up.");
  }
  if (counted_time(status, *status.synced_since, seen.now) < seen.wish.min_sync) {
    Step step = wait("GreenNotSynced",
                     fmt::format("Every Green server is caught up; that has to last {} s.",
                                 seen.wish.min_sync.count()));
    step.until = *status.synced_since + status.paused + seen.wish.min_sync;
    return step;
  }
  if (auto step = decide_hook(record, seen)) {
    return *step;
  }
  if (status.manual_promotion && !status.promotion_approved_at) {
    // A person may take days: nobody gets a vote meanwhile.
    return mesh.votes_exactly(Side::Blue) ? awaiting_promotion(status)
                                          : wait("VotersNotSettled", mesh.vote_trouble(Side::Blue));
  }
  // Promotion is followed by demotion at once: what that needs has to hold now.
  if (const auto trouble = mesh.blue_trouble()) {
    return wait(*trouble);
  }
  if (!mesh.votes_exactly(Side::Blue)) {
    return wait("VotersNotSettled", mesh.vote_trouble(Side::Blue));
  }
  if (is_one_way(status) && !status.announced_at) {
    Step step = note(Note::Announce);
    step.announce = step.message = fmt::format(
        "Servers of {0} get votes now. Once one of them leads, no server of {1} can lead on this "
        "data any more, and the upgrade cannot be rolled back.",
        status.green.version,
        status.blue.version);
    return step;
  }
  return advance(BlueGreenPhase::Promoting);
}

}  // namespace baokeeper::operations::blue_green
