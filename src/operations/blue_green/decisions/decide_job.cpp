// An executor Job, from the moment its attempt is begun to the moment it is known to have ended:
// one at a time, and what it reports is believed only where the leader's own configuration shows
// it.
#include "../by_hand.hpp"
#include "decide_phases.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;

Step job_failed(std::string message, bool permanent) {
  Step step = note(Note::FailJob, std::move(message));
  step.permanent = permanent;
  return step;
}

/// Why the last Job failed, short enough for the sentences around it.
std::string job_error(const BlueGreenStatus& status) {
  constexpr std::size_t kLongest = 160;
  return abridged(as_sentence(status.waiting_for), kLongest);
}

/// The attempt has failed, once its Job is known to be gone.
Step stop_job(const PhaseRow& row, std::string message) {
  Step step = act(Act::DeleteJob, std::move(message));
  step.reason = row.reason;
  return step;
}

/// The way back needs the same rights, and would end in break glass: everything stands as it is.
Step stand_without_rights(const BlueGreenStatus& status, const Observation& seen) {
  return fail(kRightsMissing,
              fmt::format("Role {} lacks a right that the upgrade and its rollback need. {}",
                          seen.wish.executor_role,
                          job_error(status)));
}

Step stand_without_login(const BlueGreenStatus& status, const Observation& seen) {
  return fail(kLoginRefused,
              fmt::format("OpenBao refuses role {}, which the upgrade and its rollback need. {}",
                          seen.wish.executor_role,
                          job_error(status)));
}

/// Both colours as promotion needs them: what is demoted next is sound, and what is promoted too.
std::optional<Trouble> promote_trouble(const Mesh& mesh,
                                       const BlueGreenStatus& status,
                                       const Observation& seen) {
  if (auto trouble = mesh.any_not_caught_up(Side::Green)) {
    return trouble;
  }
  if (is_closed(status, seen)) {
    return std::nullopt;  // forward is all that is left
  }
  return mesh.blue_trouble();
}

std::optional<Trouble> demote_trouble(const Mesh& mesh) {
  // Once Green leads, its majority is enough. The Job checks the quorum before each demotion.
  const auto leader = mesh.leader();
  const bool has_majority =
      leader && leader->side == Side::Green && mesh.could_stand_alone(Side::Green);
  for (int ordinal = 0; ordinal < mesh.replicas(Side::Green); ++ordinal) {
    const Node node{Side::Green, ordinal};
    if (auto trouble = mesh.not_caught_up(node); trouble && !(has_majority && mesh.is_lost(node))) {
      return trouble;
    }
  }
  if (!mesh.all_vote(Side::Green)) {
    return Trouble{"PromotionFailed", "Not every Green server votes.", -1};
  }
  return mesh.single() ? mesh.blue_trouble() : std::nullopt;
}

/// Servers of `side` may be removed: the other side holds the quorum without them.
std::optional<Trouble> remove_trouble(const Mesh& mesh, Side side) {
  const Side stays = side == Side::Blue ? Side::Green : Side::Blue;
  const auto leader = mesh.leader();
  if (!leader) {
    return mesh.leader_trouble();
  }
  if (leader->side != stays || !mesh.votes_exactly(stays)) {
    return Trouble{"VotersNotSettled", mesh.vote_trouble(stays), -1};
  }
  // Fewer servers get new volumes only after the run, so that ends and keeps the others' volumes.
  return mesh.replicas(stays) >= 3 ? mesh.any_losing_volume(stays) : std::nullopt;
}

std::optional<Trouble> repair_trouble(const Mesh& mesh) {
  if (!mesh.leader()) {
    return mesh.leader_trouble();
  }
  if (!mesh.could_stand_alone(Side::Blue)) {
    return Trouble{"QuorumLost",
                   fmt::format("Only {} Blue servers are up and follow; {} are needed.",
                               mesh.caught_up(Side::Blue),
                               servers::majority_of(mesh.replicas(Side::Blue))),
                   -1};
  }
  return std::nullopt;
}

/// A majority can let the temporary server go, but not without the server that it stood in for.
bool is_needed_back(const Mesh& mesh, Node node) {
  return node == mesh.single() || !mesh.is_lost(node);
}

std::optional<Trouble> return_trouble(const Mesh& mesh) {
  for (int ordinal = 0; ordinal < mesh.replicas(Side::Blue); ++ordinal) {
    const Node node{Side::Blue, ordinal};
    if (auto trouble = mesh.not_caught_up(node); trouble && is_needed_back(mesh, node)) {
      return trouble;
    }
  }
  return repair_trouble(mesh);
}

bool has_votes_back(const Mesh& mesh) {
  for (int ordinal = 0; ordinal < mesh.replicas(Side::Blue); ++ordinal) {
    const Node node{Side::Blue, ordinal};
    const auto* peer = mesh.peer(node);
    if ((peer == nullptr || !peer->voter || peer->wished != true) && is_needed_back(mesh, node)) {
      return false;
    }
  }
  return mesh.votes_exactly(Side::Blue);
}

/// What has to come first where `trouble` keeps a Job from acting: a commit to measure servers
/// with, which a new process of the operator knows none of. Else the wait for its end.
Step before_job(const BlueGreenStatus& status, const Observation& seen, const Trouble& trouble) {
  return missing_commit(Mesh(status, seen)).value_or(wait(trouble));
}

/// What a Job has done can be undone at once, by a server that joins again or by a person. That is
/// no failure, and the votes are unsettled meanwhile, so the next Job follows soon. The pause grows
/// with each Job of the upgrade. Once it reaches a Job's time, the Jobs count as failed.
Step after_success(const BlueGreenStatus& status, const Observation& seen, WallTime since) {
  constexpr std::chrono::seconds kPausePerJob{10};
  const PhaseRow& row = row_of(*status.phase);
  const std::chrono::seconds pause = std::min(kPausePerJob * status.job_attempt, row.job_time);
  const std::string_view what = api::to_string(*status.job);
  if (is_job_done(status, seen) || (seen.now >= since + pause && pause < row.job_time)) {
    return note(Note::FinishJob);
  }
  if (seen.now >= since + pause) {
    return job_failed(
        fmt::format("Job {} says that it succeeded, and the leader's configuration does not show "
                    "it.",
                    what),
        false);
  }
  Step step =
      wait(row.reason,
           fmt::format("Job {} has ended; the leader's configuration does not show it yet.", what));
  step.until = since + pause;
  return step;
}

}  // namespace

std::optional<Trouble> job_trouble(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const Mesh mesh(status, seen);
  switch (*status.phase) {
    case BlueGreenPhase::JoiningMesh:
      return mesh.leader() ? mesh.any_not_up(Side::Green) : mesh.leader_trouble();
    case BlueGreenPhase::Promoting:
      return promote_trouble(mesh, status, seen);
    case BlueGreenPhase::DemotingBlue:
      return demote_trouble(mesh);
    case BlueGreenPhase::Cleanup:
      return remove_trouble(mesh, Side::Blue);
    case BlueGreenPhase::RollingBack:
      return repair_trouble(mesh);
    case BlueGreenPhase::DemotingGreen:
      return return_trouble(mesh);
    case BlueGreenPhase::RollbackCleanup:
    case BlueGreenPhase::RemovingGreen:
      return remove_trouble(mesh, Side::Green);
    default:
      return std::nullopt;
  }
}

bool is_job_done(const BlueGreenStatus& status, const Observation& seen) {
  const Mesh mesh(status, seen);
  const auto leader = mesh.leader();
  if (!leader) {
    return false;
  }
  switch (*status.phase) {
    case BlueGreenPhase::JoiningMesh:
      return mesh.all_listed(Side::Green) && !mesh.any_vote_due(Side::Green);
    case BlueGreenPhase::Promoting:
      return mesh.all_vote(Side::Green);
    case BlueGreenPhase::Measuring:
      return seen.job && seen.job->data_bytes > 0;
    case BlueGreenPhase::DemotingBlue:
      if (const auto single = mesh.single()) {
        return *leader != *single && !mesh.may_vote(*single);
      }
      return leader->side == Side::Green && mesh.votes_exactly(Side::Green);
    case BlueGreenPhase::Cleanup:
      return !mesh.any_listed(Side::Blue);
    case BlueGreenPhase::RollingBack:
      return leader->side == Side::Blue && mesh.votes_exactly(Side::Blue);
    case BlueGreenPhase::DemotingGreen:
      return leader->side == Side::Blue && has_votes_back(mesh);
    case BlueGreenPhase::RollbackCleanup:
    case BlueGreenPhase::RemovingGreen:
      return !mesh.any_listed(Side::Green);
    default:
      return false;
  }
}

Step begin_job(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const PhaseRow& row = row_of(*status.phase);
  if (status.job_failures >= seen.wish.max_job_failures ||
      (status.job_failures > 0 && !seen.wish.back_on_job_failure &&
       row.on_failure == OnFailure::TakeBack)) {
    if (status.waiting_reason == kRightsMissing && row.on_failure == OnFailure::TakeBack) {
      return stand_without_rights(status, seen);
    }
    if (status.waiting_reason == kLoginRefused && row.on_failure == OnFailure::TakeBack) {
      return stand_without_login(status, seen);
    }
    return unwind_if(seen.wish.back_on_job_failure || row.on_failure != OnFailure::TakeBack,
                     record,
                     seen,
                     row.reason,
                     fmt::format("Job {} failed {}: {}",
                                 api::to_string(*row.job),
                                 status.job_failures == 1
                                     ? std::string("once")
                                     : fmt::format("{} times, the last time", status.job_failures),
                                 job_error(status)));
  }
  if (const auto trouble = job_trouble(record, seen)) {
    return before_job(status, seen, *trouble);
  }
  Step step = note(Note::BeginJob);
  step.action = *row.job;
  return step;
}

Step decide_job(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const PhaseRow& row = row_of(*status.phase);
  const WallTime since = status.job_started_at.value_or(status.phase_started_at);
  const bool overdue = seen.now >= since + row.job_time;
  const std::string what(api::to_string(*status.job));
  if (status.job != row.job) {
    return act(Act::DeleteJob, fmt::format("Job {} belongs to another phase.", what));
  }
  if (!seen.job) {
    if (overdue) {
      // Its creation may have been answered to nobody, and be seen by nobody yet.
      return stop_job(
          row, fmt::format("Job {} is gone or could not be made, and its time is over.", what));
    }
    // Measured again: the world may have changed since the attempt was begun.
    if (const auto trouble = job_trouble(record, seen)) {
      Step step = before_job(status, seen, *trouble);
      step.until = since + row.job_time;
      return step;
    }
    return act(Act::CreateJob, fmt::format("Make Job {}.", what));
  }
  if (seen.job->state == JobView::State::Failed) {
    Step step = job_failed(seen.job->message, seen.job->permanent);
    step.reason = seen.job->login_refused  ? kLoginRefused
                  : seen.job->lacks_rights ? kRightsMissing
                                           : "";
    return step;
  }
  if (seen.job->state == JobView::State::Succeeded) {
    return after_success(status, seen, since);
  }
  if (!overdue) {
    Step step = wait(row.reason, as_sentence(seen.job->message));
    step.until = since + row.job_time;
    return step;
  }
  return stop_job(row, fmt::format("Job {} took too long: {}", what, seen.job->message));
}

}  // namespace baokeeper::operations::blue_green
