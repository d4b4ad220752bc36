#include "decide.hpp"

#include "decide_survey.hpp"
#include "next_status.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::recovery {
namespace {

using api::RecoveryPhase;
using api::RecoveryStatus;
using api::SurveyedVolume;

constexpr Reason kBlocked = "RecoveryBlocked";
constexpr Reason kAwaitingApproval = "AwaitingApproval";
/// Before a pod that could not copy is replaced, or one that does not start is reported.
constexpr std::chrono::seconds kCopyPatience{30};

Step go_on(Record next, Reason event = {}, std::string message = {}) {
  Step step;
  step.next = std::move(next);
  step.event = std::move(event);
  step.message = std::move(message);
  return step;
}

Step wait(Record record, Reason reason, std::string message) {
  RecoveryStatus& status = recovery_of(record);
  status.waiting_reason = std::move(reason);
  status.waiting_for = std::move(message);
  return go_on(std::move(record));
}

Step act(Record record, Act what, std::vector<Target> targets = {}) {
  Step step = go_on(std::move(record));
  step.act = what;
  step.targets = std::move(targets);
  return step;
}

Step advance(Record record,
             RecoveryPhase phase,
             const Observation& seen,
             const std::string& words) {
  enter(recovery_of(record), phase, seen.now);
  return go_on(
      std::move(record), "RecoveryPhase", fmt::format("{}: {}", api::to_string(phase), words));
}

/// The copy goes first: it is nobody's data yet, and status is what says so.
Step leave(
    Record next, const Record& record, const Observation& seen, Reason event, std::string words) {
  return seen.copy ? act(record, Act::Delete, {*seen.copy})
                   : go_on(std::move(next), std::move(event), std::move(words));
}

Step end(const Record& record, const Observation& seen, std::string words) {
  Record next = ended(record, seen, words);
  return leave(std::move(next), record, seen, "RecoveryEnded", std::move(words));
}

Step survey_anew(const Record& record, const Observation& seen, const std::string& why) {
  return leave(surveying(record, seen), record, seen, "RecoveryPhase", "Survey: " + why);
}

Step create_pods(const Record& record, std::vector<resources::VolumeTask> tasks) {
  Step step = act(record, Act::CreatePods);
  step.tasks = std::move(tasks);
  return step;
}

/// Nothing where the survey goes on without the pods whose time is up.
std::optional<Step> await_late_pod(Record record, const Observation& seen, bool has_data) {
  constexpr std::chrono::seconds kLastWait{5};
  const auto late = std::ranges::find_if(
      seen.volumes, [](const Volume& volume) { return volume.reader && !volume.reader->ended; });
  if (late == seen.volumes.end()) {
    return std::nullopt;
  }
  if (!has_data) {  // giving up on this volume would gain nothing
    // A pod on a dead node says nothing, and the one that matters may have been refused by its
    // node.
    const auto refused = std::ranges::find_if(seen.volumes, [](const Volume& volume) {
      return volume.reader && volume.reader->ended && !volume.reader->report;
    });
    const Volume& blamed = refused == seen.volumes.end() ? *late : *refused;
    return wait(
        std::move(record),
        kBlocked,
        fmt::format("No volume with data has been read, because pod {} for the volume of {} does "
                    "not start{}{}.",
                    blamed.reader->pod.ref.key.name,
                    blamed.server,
                    blamed.reader->trouble.empty() ? "" : ": ",
                    blamed.reader->trouble));
  }
  // A clock that jumps makes every pod late at once, and one of them may read the newest volume.
  const std::string words = "Some pods are late. The survey goes on without them in a moment.";
  RecoveryStatus& status = recovery_of(record);
  if (status.waiting_for != words) {
    enter(status, RecoveryPhase::Survey, seen.now);
  } else if (seen.now - status.phase_started_at >= kLastWait) {
    return std::nullopt;
  }
  return wait(std::move(record), {}, words);
}

Step decide_surveying(Record record, const Observation& seen) {
  RecoveryStatus& status = recovery_of(record);
  std::vector<resources::VolumeTask> tasks;
  std::vector<SurveyedVolume> found;
  for (const Volume& volume : seen.volumes) {
    if (auto judged = judge_volume(volume, seen.now)) {
      found.push_back(std::move(*judged));
    } else if (!volume.reader) {
      tasks.push_back(task_for(status, volume));
    }
  }
  if (!tasks.empty()) {
    return create_pods(record, std::move(tasks));
  }
  if (found.size() < seen.volumes.size()) {
    return wait(std::move(record), {}, "A pod reads each volume.");
  }
  if (auto waiting = await_late_pod(record, seen, newest_volume(found) != nullptr)) {
    return std::move(*waiting);
  }
  status.volumes = std::move(found);
  status.highest_index = seen.highest_index;
  const SurveyedVolume* newest = newest_volume(status.volumes);
  if (newest == nullptr) {
    return end(
        record,
        seen,
        seen.standby_advice +
            "No volume that could be read has data. Bring a volume back and ask again, or create "
            "a cluster from the backups with spec.restoreFrom.");
  }
  enter(status, RecoveryPhase::AwaitingApproval, seen.now);
  status.proposed = newest->server;
  status.writes_lost_from = newest->last_write;
  status.nonce = new_nonce(seen.cluster_uid, status.operation_id, seen.now);
  status.waiting_reason = kAwaitingApproval;
  status.waiting_for = fmt::format(
      "{}{} has the newest data that could be read. {} Go on from it only if the other "
      "servers are gone for good.",
      seen.standby_advice,
      newest->server,
      loss_of(status, *newest));
  std::string words = status.waiting_for;
  return go_on(std::move(record), kAwaitingApproval, std::move(words));
}

Step decide_approval(Record record, const Observation& seen) {
  RecoveryStatus& status = recovery_of(record);
  if (is_survey_outdated(status, seen)) {
    return survey_anew(record, seen, "Volumes have come or gone since the last one.");
  }
  if (seen.approval.empty() || seen.approval == status.refused_approval) {
    return go_on(std::move(record));
  }
  const auto colon = seen.approval.rfind(':');
  const SurveyedVolume* chosen = status.volume(seen.approval.substr(0, colon));
  const bool fits = colon != std::string::npos && seen.approval.substr(colon + 1) == status.nonce;
  if (!fits || chosen == nullptr || chosen->state != api::VolumeState::Data) {
    status.refused_approval = seen.approval;
    return go_on(std::move(record),
                 "ApprovalRefused",
                 fmt::format("Annotation {} must be a server with data, a colon, and "
                             "status.recovery.nonce. Nothing has changed.",
                             api::kRecoverFromAnnotation));
  }
  if (!seen.obstacle.empty()) {
    return wait(std::move(record), kBlocked, seen.obstacle);
  }
  status.survivor = chosen->server;
  status.writes_lost_from = chosen->last_write;
  status.approved_at = std::chrono::floor<std::chrono::seconds>(seen.now);
  status.next_generation = seen.free_generation;
  const std::string words = fmt::format("A person chose {}. All servers stop.", status.survivor);
  Step step = advance(std::move(record), RecoveryPhase::Fencing, seen, words);
  step.act = Act::TakeLock;
  return step;
}

Step decide_fencing(Record record, const Observation& seen) {
  if (!recovery_of(record).rejoin) {
    return advance(std::move(record),
                   RecoveryPhase::Saving,
                   seen,
                   "The volumes are read again, and the survivor's files are copied to a new one.");
  }
  if (RecoveryStatus& status = recovery_of(record); !status.approved_at) {
    if (!awaits_peer_leader(status)) {
      enter(status, RecoveryPhase::Fencing, seen.now);
    }
    return wait(
        std::move(record),
        {},
        "The servers have stopped. They give their data up only if the other site still leads.");
  }
  record = with_next_generation(std::move(record), seen);
  const std::string words =
      "The old volumes are kept aside, and new servers join the peer. Delete those PVCs when you "
      "no longer need them.";
  return go_on(completed(std::move(record), seen, words), "RecoveryCompleted", words);
}

bool has_changed(const SurveyedVolume& before, const VolumeReport& now) {
  return before.term != now.term || before.index != now.index;
}

Step await_copy(Record record, const Observation& seen, const VolumePod& pod) {
  const bool overdue = seen.now - pod.created_at >= kCopyPatience;
  if (pod.trouble.empty() || (!pod.ended && !overdue)) {
    return wait(std::move(record),
                {},
                fmt::format("Pod {} copies the survivor's files.", pod.pod.ref.key.name));
  }
  Step step = wait(std::move(record),
                   kBlocked,
                   fmt::format("Pod {} cannot copy the survivor's files to a new volume: {}.",
                               pod.pod.ref.key.name,
                               pod.trouble));
  if (pod.ended && overdue) {
    step.act = Act::Delete;
    step.targets = {pod.pod};
  }
  return step;
}

Step decide_saving(Record record, const Observation& seen) {
  const RecoveryStatus& status = recovery_of(record);
  std::vector<resources::VolumeTask> tasks;
  const VolumePod* copying = nullptr;
  bool reading = false;
  for (const SurveyedVolume& before : status.volumes) {
    const Volume* volume = seen.volume(before.server);
    const bool survives = before.server == status.survivor;
    const bool there = volume != nullptr && volume->claim.uid == before.claim_uid;
    if (survives && (!there || (volume->claim.deleting && !volume->reader))) {
      return survey_anew(record, seen, fmt::format("The volume of {} is gone.", before.server));
    }
    if (!there || before.state != api::VolumeState::Data ||
        (!survives && (before.set_aside || volume->claim.deleting))) {
      continue;
    }
    if (!volume->reader) {
      tasks.push_back(task_for(status, *volume));
    } else if (const auto& report = volume->reader->report;
               report && has_changed(before, *report)) {
      return survey_anew(
          record,
          seen,
          fmt::format("The log of {} has changed since the last one.", before.server));
    } else if (survives && !report) {
      copying = &*volume->reader;
    } else {
      reading = reading || !judge_volume(*volume, seen.now);
    }
  }
  if (!seen.copy) {
    // A report from before somebody deleted the copy says nothing of the next one.
    const Volume* survivor = seen.volume(status.survivor);
    return survivor != nullptr && survivor->reader
               ? survey_anew(record, seen, "The new volume is gone.")
               : act(record, Act::CreateCopy);
  }
  if (!tasks.empty()) {
    return create_pods(record, std::move(tasks));
  }
  if (copying != nullptr) {
    return await_copy(std::move(record), seen, *copying);
  }
  if (reading) {
    return wait(std::move(record), {}, "The other volumes are read again.");
  }
  return advance(
      with_next_generation(std::move(record), seen),
      RecoveryPhase::Recovering,
      seen,
      "A new server starts on the copy, as the only voter. The old volumes stay as they are.");
}

Step decide_regrowing(Record record, const Observation& seen) {
  for (int ordinal = 0; ordinal < seen.replicas; ++ordinal) {
    if (servers::not_up(seen.servers, ordinal)) {
      return wait(std::move(record), {}, "The other servers join.");
    }
  }
  if (seen.leader.empty() || seen.voters.value_or(seen.replicas) < seen.replicas) {
    return wait(std::move(record), {}, "The other servers join.");
  }
  const RecoveryStatus& status = recovery_of(record);
  const SurveyedVolume* survivor = status.volume(status.survivor);
  const std::string words = fmt::format(
      "The cluster runs on a copy of the data of {}. {}Repeat the revocations and rotations of "
      "that "
      "time. The old PVCs are kept; delete them once you trust the data.",
      status.survivor,
      survivor == nullptr ? "" : loss_of(status, *survivor) + " ");
  return go_on(completed(std::move(record), seen, words), "RecoveryCompleted", words);
}

Step decide_request(const Record& record, const Observation& seen) {
  if (!seen.refusal.empty()) {
    const std::string words = "There is nothing to recover. " + seen.refusal;
    return go_on(ended(record, seen, words), "RecoveryEnded", words);
  }
  if (seen.leader.empty()) {
    return go_on(surveying(record, seen),
                 "RecoveryPhase",
                 "Survey: A pod reads each volume. Nothing changes.");
  }
  const std::string words = fmt::format("{} leads, so there is nothing to recover.", seen.leader);
  return go_on(ended(record, seen, words), "RecoveryEnded", words);
}

bool is_asked(const RecoveryStatus& status, const Observation& seen) {
  return !seen.request.empty() && seen.request != status.request;
}

/// Up to the write that makes the copy the cluster's data.
Step decide_undecided(const Record& record, const RecoveryStatus& status, const Observation& seen) {
  const bool fenced = status.phase >= RecoveryPhase::Fencing;
  if (seen.request.empty() && !status.rejoin) {
    return end(record, seen, "A person cancelled the recovery. No data was changed.");
  }
  if (!fenced && !seen.leader.empty()) {
    return end(
        record, seen, fmt::format("{} leads again, so there is nothing to recover.", seen.leader));
  }
  if (!fenced && is_asked(status, seen)) {
    return decide_request(record, seen);
  }
  if (fenced && !seen.obstacle.empty()) {
    return wait(record, kBlocked, seen.obstacle);
  }
  switch (status.phase) {
    case RecoveryPhase::Survey:
      return decide_surveying(record, seen);
    case RecoveryPhase::AwaitingApproval:
      return decide_approval(record, seen);
    case RecoveryPhase::Fencing:
      return decide_fencing(record, seen);
    default:
      return decide_saving(record, seen);
  }
}

}  // namespace

std::string new_nonce(std::string_view cluster_uid, std::string_view last, WallTime now) {
  return sha256_hex(fmt::format("{}|{}|{}", cluster_uid, last, now.time_since_epoch().count()))
      .substr(0, 8);
}

bool needs_answers(const Record& record, const Observation& seen) {
  const RecoveryStatus status = record.recovery.value_or(RecoveryStatus{});
  const bool fenced =
      status.phase == RecoveryPhase::Fencing || status.phase == RecoveryPhase::Saving;
  return !fenced && !seen.paused && !seen.deleting &&
         (status.phase != RecoveryPhase::Idle || is_asked(status, seen));
}

lock::Claim claim_of(const Record& record) {
  return {std::string(api::kRecoveryOperation),
          std::string(api::kRecoveryHolder),
          record.recovery ? record.recovery->operation_id : std::string(),
          "The cluster is recovered from a surviving volume."};
}

bool awaits_peer_leader(const RecoveryStatus& status) {
  return status.rejoin && status.phase == RecoveryPhase::Fencing && !status.approved_at &&
         status.waiting_reason.empty() && !status.waiting_for.empty();
}

Record with_rejoin(Record record, int generation, WallTime now) {
  RecoveryStatus& status = recovery_of(record);
  status = with_only_generation(status);
  status.rejoin = true;
  status.next_generation = generation;
  enter(status, RecoveryPhase::Fencing, now);
  return record;
}

Step decide(const Record& record, const Observation& seen) {
  const RecoveryStatus status = record.recovery.value_or(RecoveryStatus{});
  if (seen.deleting || seen.paused) {
    return go_on(record);
  }
  const bool cancelled =
      status.phase == RecoveryPhase::Fencing && seen.request.empty() && !status.rejoin;
  if (!seen.old_servers.empty() && !cancelled) {
    Step step = act(record, Act::Delete, seen.old_servers);
    if (status.phase == RecoveryPhase::Idle) {
      step.event = "OldServersStopped";
      step.message = fmt::format(
          "{} is from before the recovery. Its servers would act on old data, so they are deleted. "
          "Their volumes stay.",
          seen.old_servers.front().ref.text());
    }
    return step;
  }
  if (!seen.spent_pods.empty()) {
    return act(record, Act::Delete, seen.spent_pods);
  }
  if (status.phase != RecoveryPhase::Idle && status.phase < RecoveryPhase::Recovering) {
    return decide_undecided(record, status, seen);
  }
  // A new generation that does not come to lead may be recovered from in turn.
  if (is_asked(status, seen) && (status.phase == RecoveryPhase::Idle || seen.leader.empty())) {
    return decide_request(record, seen);
  }
  if (status.phase == RecoveryPhase::Recovering) {
    return seen.leader.empty()
               ? wait(record, {}, fmt::format("{} starts on the copy.", seen.servers.pod_name(0)))
               : advance(record,
                         RecoveryPhase::Regrowing,
                         seen,
                         seen.leader + " serves clients. The other servers join it.");
  }
  return status.phase == RecoveryPhase::Regrowing ? decide_regrowing(record, seen) : go_on(record);
}

}  // namespace baokeeper::operations::recovery
