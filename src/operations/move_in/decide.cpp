#include "decide.hpp"

#include "../phased/deadline.hpp"
#include "../phased/pause.hpp"
#include "../requests.hpp"
#include "decide_back.hpp"
#include "decide_joining.hpp"
#include "phases.hpp"
#include "preflight.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::move_in {
namespace {

using api::BlueGreenPhase;
using api::MoveInStatus;

constexpr Reason kPromotion = "AwaitingPromotion";
constexpr Reason kRelease = "AwaitingRelease";
/// Fewer than for a restart: whoever gets a vote holds up every commit until it has them.
constexpr std::uint64_t kMostBehind = 100;

Step decide_checks(const Observation& seen) {
  const auto result = preflight(seen);
  Step step;
  if (result.kind == phased::PreflightResult::Kind::Passed) {
    step = advance(BlueGreenPhase::DeployingGreen);
    step.old_servers = matched(seen);
    step.seal = seen.before.seal ? seen.before.seal->type : std::string();
    step.version = seen.old.empty() ? std::string() : seen.old.front().server.version;
  } else {
    step = wait(result.reason, result.message);
  }
  step.checks = result.checks;
  return step;
}

/// Why a new server could not take over now. Nothing: each could.
std::optional<Step> decide_behind(const Observation& seen) {
  if (!seen.raft) {
    return wait_for_leader(seen);
  }
  for (int ordinal = 0; ordinal < size_of(seen); ++ordinal) {
    if (const auto trouble = not_up(seen.ours, ordinal)) {
      return wait(trouble->reason, trouble->message);
    }
    if (lacks_commit(seen.ours, ordinal)) {
      return act(Act::MakeCommit);
    }
    if (const auto trouble = not_following(seen.ours, ordinal, front(seen), kMostBehind)) {
      return wait(trouble->reason, trouble->message);
    }
    const std::string id = seen.ours.pod_name(ordinal);
    if (const auto* peer = peer_of(seen, id); peer == nullptr || peer->healthy != true) {
      return wait("GreenNotSynced",
                  fmt::format("The leader does not call {0} healthy yet. If this lasts, {0} does "
                              "not reach the old servers by the names that Raft has for them, on "
                              "port 8201, and would never get a vote.",
                              id));
    }
  }
  return std::nullopt;
}

/// Autopilot takes no vote from a server that is away, so it would block the way in the middle.
std::optional<Step> decide_away(const MoveInStatus& status, const Observation& seen) {
  for (const api::OldServer& server : status.old_servers) {
    const auto* peer = peer_of(seen, server.id);
    const auto answers = [&](const OldView& old) {
      return old.address == server.address && old.server.answered;
    };
    if (peer != nullptr && peer->voter && std::ranges::none_of(seen.old, answers)) {
      return wait(
          "OldServersAway",
          fmt::format("{0} does not answer, and would keep its vote. Bring it back, or take "
                      "it out of Raft: bao operator raft remove-peer {1}",
                      server.address,
                      server.id));
    }
  }
  return std::nullopt;
}

Step decide_syncing(const MoveInStatus& status, const Observation& seen) {
  if (const auto step = decide_versions(status, seen)) {
    return *step;
  }
  for (const std::string& id : our_ids(seen)) {
    if (is_vote_due(seen, id) && !status.promotion_approved_at) {
      return advance(BlueGreenPhase::JoiningMesh);
    }
  }
  if (const auto step = decide_behind(seen)) {
    const bool lost = status.synced_since && step->kind == Step::Kind::Wait;
    return lost ? note(Note::Unsynced, step->message) : *step;
  }
  if (const auto step = decide_away(status, seen)) {
    return *step;
  }
  if (!status.synced_since) {
    return note(Note::Synced, "Every new server has all data.");
  }
  if (!status.promotion_approved_at) {
    return wait(
        kPromotion,
        "The new servers have all data and wait for your decision. Promote them, and they take "
        "over; clients need not change anything yet.");
  }
  return advance(BlueGreenPhase::Promoting);
}

Step decide_demoting(const MoveInStatus& status, const Observation& seen) {
  const auto leader = leader_in(seen);
  if (!seen.raft || !leader) {
    return wait_for_leader(seen);
  }
  // Later ones may join as in any cluster.
  const bool settled =
      leader->ours && !any_votes(seen, false) && (status.leading_since || all_ours_vote(seen));
  if (!settled) {
    if (const auto step = decide_away(status, seen); step && !status.leading_since) {
      return *step;
    }
    const auto is_demoted = [&seen](const std::string& id) {
      return peer_of(seen, id) != nullptr && !is_vote_due(seen, id);
    };
    if (!status.leading_since && std::ranges::any_of(our_ids(seen), is_demoted)) {
      return advance(BlueGreenPhase::Promoting);  // somebody took a vote away
    }
    return status.leading_since
               ? note(Note::TakeLeadBack, "Votes or leadership went back to the old servers.")
               : move_peers("demote", "Votes and leadership go to the new servers.");
  }
  if (!status.leading_since) {
    return note(
        Note::HandOver,
        fmt::format("{} leads, and only the new servers vote.", seen.ours.pod_name(leader->at)));
  }
  if (!seen.initialized) {
    return wait("MakingLogin", "The operator makes its own login in OpenBao.");
  }
  if (status.release_approved_at) {
    return advance(BlueGreenPhase::Cleanup);
  }
  return wait(
      kRelease,
      fmt::format(
          "The new servers lead, and the old ones hand requests on to them. Let clients use "
          "{0}://{1}-active.{2}.svc:8200 now{3}. Then promote again, and the old servers leave.{4}",
          seen.wish.tls ? "https" : "http",
          seen.cluster,
          seen.namespace_,
          seen.wish.tls ? fmt::format(", with the CA in ConfigMap {}-connection", seen.cluster)
                        : std::string(),
          status.way_back == api::WayBack::Open ? " Until then requests.rollback goes back." : ""));
}

Step decide_cleanup(const MoveInStatus& status, const Observation& seen) {
  const auto leader = leader_in(seen);
  if (!seen.raft || !leader) {
    return wait_for_leader(seen);
  }
  if (any_listed(seen, false)) {
    return leader->ours ? move_peers("remove-peers", "The old servers leave Raft.")
                        : move_peers("demote", "Leadership goes to the new servers.");
  }
  Step step;
  step.kind = Step::Kind::Done;
  step.message =
      "Every old server has left. Stop them now: they answer reads with old data. Their volumes "
      "can be kept for a while.";
  if (status.seal == api::kShamir) {
    step.message +=
        " The operator had their unseal keys, which are the recovery keys now: condition MovingIn "
        "says how to make new ones.";
  }
  return step;
}

Step decide_phase(const MoveInStatus& status, const Observation& seen) {
  const bool joined =
      status.phase >= BlueGreenPhase::JoiningMesh && status.phase < BlueGreenPhase::Cleanup;
  const bool needs_their_votes = status.phase == BlueGreenPhase::RollingBack && !leader_in(seen);
  if (const auto step = joined || needs_their_votes ? decide_keys(status, seen) : std::nullopt) {
    return *step;
  }
  if (const auto step = joined ? decide_lost_volume(status, seen) : std::nullopt) {
    return *step;
  }
  switch (status.phase) {
    case BlueGreenPhase::Preflight:
      return decide_checks(seen);
    case BlueGreenPhase::DeployingGreen:
      return decide_deploying(seen);
    case BlueGreenPhase::JoiningMesh:
      return decide_joining(status, seen);
    case BlueGreenPhase::Syncing:
      return decide_syncing(status, seen);
    case BlueGreenPhase::Promoting:
      return !seen.raft            ? wait_for_leader(seen)
             : all_ours_vote(seen) ? advance(BlueGreenPhase::DemotingBlue)
                                   : move_peers("promote", "The new servers get votes.");
    case BlueGreenPhase::DemotingBlue:
      return decide_demoting(status, seen);
    case BlueGreenPhase::Cleanup:
      return decide_cleanup(status, seen);
    case BlueGreenPhase::RollingBack:
      return decide_rolling_back(status, seen);
    case BlueGreenPhase::RollbackCleanup:
      return decide_removal(status, seen);
    case BlueGreenPhase::Measuring:
    case BlueGreenPhase::Snapshot:
    case BlueGreenPhase::Rejoining:
    case BlueGreenPhase::DemotingGreen:
    case BlueGreenPhase::RemovingGreen:
    case BlueGreenPhase::Idle:
      break;
  }
  return {};
}

/// The move goes on when it can; that it takes too long is said once.
Step report_if_overdue(Step step, const MoveInStatus& status, const Observation& seen) {
  const bool waits = step.kind == Step::Kind::Wait && !waits_for_person(step);
  const bool fails = step.kind == Step::Kind::Act && !status.waiting_for.empty();
  if (!waits && !fails) {
    return step;
  }
  const PhaseRow& row = row_of(status.phase);
  const Reason reason = step.reason.empty() ? row.reason : step.reason;
  const std::string& why = waits ? step.message : status.waiting_for;
  const bool told = status.failure && status.failure->reason == reason &&
                    (status.failure->message == why || !waits);
  // What a check found is known at once; whatever moves has its time.
  const bool checked = std::ranges::any_of(
      step.checks, [](const auto& check) { return check.verdict == api::CheckVerdict::Refused; });
  const phased::Deadline deadline{
      .start = status.phase_started_at, .timeout = row.deadline, .grace = std::nullopt};
  const bool late =
      phased::check_deadline(status, deadline, seen.now) == phased::DeadlineState::Exceeded;
  const bool needs_edit =
      needs_other_keys(step) || step.reason == kVersionsDiffer || step.reason == kVolumeLost;
  if (told || (!checked && !needs_edit && !late)) {
    return step;
  }
  Step overdue = note(Note::Overdue, why);
  overdue.reason = reason;
  overdue.checks = step.checks;
  return overdue;
}

bool goes_back(const MoveInStatus& status) {
  return status.phase == BlueGreenPhase::RollingBack ||
         status.phase == BlueGreenPhase::RollbackCleanup;
}

Step take_back(const MoveInStatus& status, const Observation& seen) {
  Step step;
  step.reason = "RollbackRequested";
  step.message = "A person asked for the way back.";
  if (status.phase == BlueGreenPhase::Preflight) {
    step.kind = Step::Kind::GiveUp;
    return step;
  }
  step.kind = Step::Kind::TakeBack;
  step.phase = any_votes(seen, true) || status.phase >= BlueGreenPhase::Promoting
                   ? BlueGreenPhase::RollingBack
                   : BlueGreenPhase::RollbackCleanup;
  return step;
}

std::string no_effect(const MoveInStatus& status, const api::HandledRequests& pending) {
  return pending.promote.empty()
             ? fmt::format(
                   "The move is under way, so there is nothing to begin again. It is in "
                   "phase {}.",
                   api::to_string(status.phase))
             : fmt::format(
                   "requests.promote came too early and counts for nothing: the move is in "
                   "phase {}, and waits for nobody. Give it another value once condition "
                   "MovingIn says AwaitingPromotion or AwaitingRelease.",
                   api::to_string(status.phase));
}

/// `next`: what would come now if nobody had asked for anything.
std::optional<Step> decide_requests(const Record& record,
                                    const Observation& seen,
                                    const Step& next) {
  const MoveInStatus& status = *record.move_in;
  const auto pending = pending_requests(seen.wish.requests, record.handled);
  if (pending == api::HandledRequests{}) {
    return std::nullopt;
  }
  if (wants_rollback(pending)) {
    if (goes_back(status)) {
      return note(Note::AcknowledgeRequests, "The move is already being taken back.");
    }
    const bool sealed_anew = status.seal == api::kShamir && !status.release_approved_at;
    const bool closed = status.way_back == api::WayBack::Closed || data_has_our_seal(status, seen);
    return closed ? note(Note::RefuseRollback,
                         fmt::format("The move cannot be taken back any more: {}. Let it go on.",
                                     sealed_anew ? "a new server has led, and the data has this "
                                                   "cluster's own seal since"
                                                 : "the old servers have begun to leave"))
                  : take_back(status, seen);
  }
  if (!pending.promote.empty() && next.reason == kPromotion) {
    return note(Note::ApprovePromotion, "A person lets the new servers take over.");
  }
  if (!pending.promote.empty() && next.reason == kRelease) {
    return note(Note::ApproveRelease, "A person lets the old servers go.");
  }
  // What a person saw in status may still be true in a moment.
  const bool waited = status.waiting_reason == kPromotion || status.waiting_reason == kRelease;
  if (!pending.promote.empty() && waited) {
    return std::nullopt;
  }
  return note(Note::AcknowledgeRequests, no_effect(status, pending));
}

/// Reported as a failure at once: no timeout changes anything about it.
Step await_move_from(const MoveInStatus& status) {
  const std::string message =
      "spec.moveFrom was removed while the move is under way, so the old servers cannot be "
      "reached. Put it back. To end the move, set spec.upgrade.requests.rollback afterwards.";
  const bool reported = status.failure && status.failure->reason == kMoveFromRemoved;
  Step step = reported ? wait({}, message) : note(Note::Overdue, message);
  step.reason = kMoveFromRemoved;
  return step;
}

Step decide_active(const Record& record, const Observation& seen) {
  const MoveInStatus& status = *record.move_in;
  if (const auto step = phased::decide_pause<Step>(status, seen.paused, seen.spec_problem)) {
    return *step;
  }
  if (!seen.from) {
    if (status.phase == BlueGreenPhase::Preflight) {
      return take_back(status, seen);
    }
    return await_move_from(status);
  }
  const Step next = decide_phase(status, seen);
  const auto claim = claim_of(record, seen);
  const bool mine = lock::is_mine(record.lock, claim);
  const bool asked = pending_requests(seen.wish.requests, record.handled) != api::HandledRequests{};
  const bool holds = status.phase == BlueGreenPhase::DemotingBlue && status.leading_since &&
                     !status.release_approved_at;
  if (holds && !asked && next.kind == Step::Kind::Wait) {  // backups run meanwhile
    if (!seen.initialized) {  // until then, nobody else reports a quorum that is lost
      return report_if_overdue(next, status, seen);
    }
    return mine && next.reason == kRelease ? act(Act::ReleaseLock, next.message) : next;
  }
  if (!mine && status.phase >= BlueGreenPhase::Promoting) {
    const auto decision = lock::acquire(record.lock, claim, seen.lock_holder, seen.now);
    return decision.kind == lock::Decision::Kind::Held
               ? wait("OperationLockBlocked", decision.held->message)
               : act(Act::AcquireLock, claim.message);
  }
  if (const auto step = decide_requests(record, seen, next)) {
    return *step;
  }
  return report_if_overdue(next, status, seen);
}

/// The old servers get their votes back before ours go. That needs no lock and ignores a pause,
/// because no other operation acts on a cluster that is being deleted.
Step decide_deleting(const Record& record, const Observation& seen) {
  if (!seen.gives_votes_back || !record.move_in) {
    return {};
  }
  const MoveInStatus& status = *record.move_in;
  if (status.way_back == api::WayBack::Closed || data_has_our_seal(status, seen)) {
    return {};
  }
  if (!seen.from) {
    return wait("MoveFromRemoved",
                "spec.moveFrom was removed, so the old servers cannot be reached. Put it back.");
  }
  if (goes_back(status)) {
    return decide_phase(status, seen);
  }
  Step step = take_back(status, seen);
  step.message = "The cluster is being deleted.";
  return step;
}

/// Whether a move begins. One that was taken back begins again when a person asks.
Step decide_idle(const Record& record, const Observation& seen) {
  const bool done = record.move_in && record.move_in->completed_at;
  const bool given_up = record.move_in && record.move_in->failure;
  const auto pending = pending_requests(seen.wish.requests, record.handled);
  if (!seen.from || seen.initialized || done || !record.release || seen.paused ||
      !seen.spec_problem.empty()) {
    return {};
  }
  if (given_up && pending.retry.empty()) {
    return pending == api::HandledRequests{}
               ? Step{}
               : note(Note::AcknowledgeRequests,
                      "The move was taken back, so this request counts for nothing. To begin it "
                      "again, set spec.upgrade.requests.retry to a new value.");
  }
  return note(Note::Begin);
}

}  // namespace

bool waits_for_person(const Step& step) {
  return step.kind == Step::Kind::Wait && (step.reason == kPromotion || step.reason == kRelease);
}

Step decide(const Record& record, const Observation& seen) {
  if (seen.deleting) {
    return decide_deleting(record, seen);
  }
  return record.move_in && api::is_active(*record.move_in) ? decide_active(record, seen)
                                                           : decide_idle(record, seen);
}

lock::Claim claim_of(const Record& record, const Observation& seen) {
  const bool begun = record.move_in && api::is_active(*record.move_in);
  std::string id = begun ? record.move_in->operation_id : std::string();
  if (id.empty()) {
    const std::string text =
        fmt::format("{}|{}", seen.cluster_uid, seen.now.time_since_epoch().count());
    id = "move-" + sha256_hex(text).substr(0, 8);
  }
  return {std::string(api::kMoveOperation),
          std::string(api::kMoveHolder),
          std::move(id),
          "The cluster moves in from servers elsewhere."};
}

}  // namespace baokeeper::operations::move_in
