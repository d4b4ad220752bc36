// From the checks to the end of the Job. Every write here carries the version of the restore that
// it was decided on. The Job's claim changes that version: so "it ended and had not claimed" cannot
// become stored beside a claim, and a Job cannot claim after that was stored.
#include "decide_parts.hpp"
#include "undo/undo.hpp"

#include "baokeeper/api/backup/stuck_job.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/restore_from/snapshot_key.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/resources/restore_job.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::restore {
namespace {

using api::ExecutionStage;
using JobKind = JobReading::Kind;

/// Of Kubernetes' words about a pod.
constexpr std::size_t kLongestPodTrouble = 190;

bool claimed(const api::Restore& restore) { return restore.status.submission_claim.has_value(); }

Step lost(const api::Restore& restore, Reason reason, const std::string& why) {
  return claimed(restore) ? doubt(why) : nothing_sent(std::move(reason), why);
}

Step observed(const job::RestoreReport& report) {
  const bool well = report.succeeded();
  Step made = change(Change::Observe, report.reason, as_told(report.message));
  made.result = well ? api::ExecutionResult::Succeeded : api::ExecutionResult::Failed;
  return made;
}

Reason default_reason(job::RestoreFailure failure) {
  switch (failure) {
    case job::RestoreFailure::Config:
      return "RestoreConfig";
    case job::RestoreFailure::Login:
      return "RestoreLogin";
    case job::RestoreFailure::Leader:
      return "RestoreLeader";
    case job::RestoreFailure::Storage:
      return "RestoreStorage";
    case job::RestoreFailure::Verification:
      return "RestoreVerification";
    case job::RestoreFailure::Claim:
      return "RestoreClaim";
    case job::RestoreFailure::Refused:
      return "RestoreRefused";
    case job::RestoreFailure::NotRestored:
      return "RestoreNotRestored";
    case job::RestoreFailure::Unverified:
      return "RestoreUnverified";
    case job::RestoreFailure::Unknown:
      return "RestoreUnknown";
    case job::RestoreFailure::None:
      break;
  }
  return "RestoreFailed";
}

Reason reason_of(const job::RestoreReport& report) {
  return report.reason.empty() ? default_reason(report.failure) : report.reason;
}

/// A new cluster had nothing to lose, and tells by its identity what came of it.
Step decide_unverified(const job::RestoreReport& report) {
  Step made = change(Change::Observe, report.reason, as_told(report.message));
  made.result = api::ExecutionResult::Succeeded;
  return made;
}

/// "" unless the servers lack the key that the snapshot names. A cluster that starts from its
/// bucket has advice of its own.
std::string key_advice(const api::Restore& restore, const job::RestoreReport& report) {
  if (!restore.replaces().empty()) {
    return {};
  }
  if (report.missing_seal_key_id.empty()) {
    const bool other_seal =
        report.reason == "SealMismatch" && (!restore.fresh() || !api::secrets_for(restore).empty());
    return other_seal ? fmt::format(" {} {}", api::kEarlierSealAdvice, api::lost_cluster_advice())
                      : "";
  }
  return " " +
         (restore.fresh()
              ? fmt::format("The snapshot was sealed with key {}.", report.missing_seal_key_id)
              : api::missing_key_advice(report.missing_seal_key_id, report.readable_key));
}

/// The Job's words, and what to do about a seal key that is missing.
std::string why_it_failed(const api::Restore& restore, const job::RestoreReport& report) {
  const std::string advice = key_advice(restore, report);
  return advice.empty() ? as_told(report.message)
                        : "The snapshot needs another seal key, so do not force it." + advice;
}

Step decide_report(const api::Restore& restore, const job::RestoreReport& report) {
  if (report.submission != job::Submission::NotSent && !claimed(restore)) {
    // The watch is behind the claim; the write of anything would conflict.
    return wait("RestoreRunning", "The Job has ended; its claim is still to be read.");
  }
  switch (report.submission) {
    case job::Submission::NotSent:
      return nothing_sent(reason_of(report), why_it_failed(restore, report));
    case job::Submission::Refused:
      if (restore.fresh() && report.reason == "SealMismatch") {
        Step failed = target_of_another_seal(restore, false);
        failed.message += report.missing_seal_key_id.empty() ? "" : key_advice(restore, report);
        return failed;
      }
      return change(Change::Fail,
                    reason_of(report),
                    why_it_failed(restore, report) + " The data is as it was.");
    case job::Submission::Accepted:
      if (restore.fresh() && report.failure == job::RestoreFailure::Unverified) {
        return decide_unverified(report);
      }
      if (report.succeeded() || report.failure == job::RestoreFailure::NotRestored) {
        return observed(report);
      }
      break;
    case job::Submission::Unknown:
      break;
  }
  return doubt(as_told(report.message));
}

/// A Job that does not get to run, and for how long that is borne.
Step decide_stuck(const api::Restore& restore, const Observation& seen, Reason reason) {
  const auto& execution = *restore.status.execution;
  const WallTime since = execution.created_at.value_or(execution.prepared_at.value_or(seen.now));
  if (claimed(restore)) {
    return wait(std::move(reason), seen.job.sentence);  // the Job has a deadline of its own
  }
  // As after the loss of a node: the old pod cannot claim in stage Committed, and only one ever
  // can.
  if (seen.job_outdated && seen.cluster->unverified.empty()) {
    return change(Change::Commit,
                  std::move(reason),
                  "The Job's pod has not started, and the cluster's spec was edited. Another Job "
                  "begins.");
  }
  if (seen.now < since + kStartPatience) {
    return report_stuck(
        std::move(reason), seen.job.sentence, since, since + kStartPatience, seen.now);
  }
  return nothing_sent(std::move(reason),
                      fmt::format("{} The operator gave up after {} minutes.",
                                  abridged(as_sentence(seen.job.sentence), kLongestPodTrouble),
                                  kStartPatience.count()));
}

Step decide_job(const api::Restore& restore, const Observation& seen) {
  switch (seen.job.kind) {
    case JobKind::Running:
      if (!seen.cannot_lead.empty()) {
        return report_cannot_lead(seen.cannot_lead);
      }
      return wait("RestoreRunning",
                  fmt::format("Job {} runs.", restore.status.execution->job_name));
    case JobKind::NeverScheduled:
      return decide_stuck(restore, seen, "RestoreJobNotScheduled");
    case JobKind::CannotPull:
      return decide_stuck(restore, seen, "RestoreImageUnavailable");
    case JobKind::CannotStart:
      return decide_stuck(restore, seen, "RestoreJobCannotStart");
    case JobKind::NotOurs:
      return lost(restore, "RestoreJobNameTaken", seen.job.sentence + ".");
    case JobKind::NodeLost:
      return claimed(restore)
                 ? doubt(seen.job.sentence + ".")
                 : change(Change::Commit,
                          "NodeLost",
                          seen.job.sentence + ". It had sent nothing, so another Job begins.");
    case JobKind::Absent:
    case JobKind::Succeeded:
    case JobKind::Failed:
    case JobKind::Evicted:
    case JobKind::Deleted:
      break;
  }
  if (seen.executors == Executors::MayRun) {
    return wait("RestoreRunning",
                "The Job has ended or is gone, and a pod of it has not ended yet.");
  }
  if (!seen.out_of_disk.empty() && !claimed(restore)) {
    return nothing_sent(
        "ScratchEvicted",
        fmt::format("The node evicted the Job's pod: {} Restore again with the snapshot's size in "
                    "spec.source.expectedSize, or with spec.scratchVolume.",
                    abridged(as_sentence(seen.out_of_disk), kLongestPodTrouble / 2)));
  }
  if (begins_again(restore, seen)) {
    return change(Change::Commit,
                  "RestoreJobLost",
                  "The Job's pod was evicted or deleted. It had sent nothing, so another Job "
                  "begins.");
  }
  if (seen.report) {
    return decide_report(restore, *seen.report);
  }
  const bool absent = seen.job.kind == JobKind::Absent;
  return lost(
      restore,
      absent ? Reason("RestoreJobLost") : Reason("RestoreReportUnreadable"),
      absent ? fmt::format("Job {} does not exist any more.", restore.status.execution->job_name)
             : seen.job.sentence + ".");
}

/// Why nothing may be begun any more.
std::optional<Step> decide_too_late(const api::Restore& restore, const Observation& seen) {
  if (!lock::is_mine(seen.cluster->lock, claim_of(restore))) {
    return nothing_sent(
        "RestoreLockLost",
        "The restore lost the lock of the cluster (status.operationLock) before its "
        "Job was created.");
  }
  const WallTime prepared = restore.status.execution->prepared_at.value_or(WallTime{});
  if (seen.now >= prepared + seen.preparation) {
    return nothing_sent(
        "RestorePreparationTooSlow",
        fmt::format("The Job of the restore could not be created within {} minutes.",
                    seen.preparation / std::chrono::minutes{1}));
  }
  return std::nullopt;
}

/// The restored data would not say that they have no vote, and OpenBao would give them one.
Step await_read_replicas(const api::Restore& restore, const Observation& seen) {
  constexpr std::chrono::minutes kTimeToStop{1};
  const bool lasts =
      seen.now >= restore.status.execution->prepared_at.value_or(seen.now) + kTimeToStop;
  const std::string why =
      "The read replicas stop before the data is replaced. That waits until a server leads and "
      "none of them votes.";
  Step waiting = lasts ? report("WaitingForPod", why) : wait("WaitingForPod", why);
  waiting.until = seen.now + std::chrono::seconds{2};
  return waiting;
}

/// A Job may exist. Where there is none, because its creation failed or the operator was
/// interrupted, it is made: none of this stage can have claimed, and of several only one could.
/// A restore comes back to this stage when its Job has lost its node or pod before it claimed.
Step decide_committed(const api::Restore& restore, const Observation& seen) {
  // Of a Job that is there its pod may be gone: that one is noted, and its end read.
  const bool absent = seen.job_uid.empty();
  if (seen.job.kind == JobKind::NotOurs) {
    return lost(restore, "RestoreJobNameTaken", seen.job.sentence + ".");
  }
  if (!absent) {
    const bool was_lost = seen.job_uid == restore.status.execution->job_uid;
    return was_lost ? act(Act::DeleteJob) : change(Change::NoteJob);
  }
  if (claimed(restore)) {
    return doubt(
        fmt::format("Job {} does not exist any more.", restore.status.execution->job_name));
  }
  const auto over = decide_too_late(restore, seen);
  return over ? *over : act(Act::CreateJob, Change::NoteJob);
}

}  // namespace

Step report_stuck(
    Reason reason, const std::string& why, WallTime since, WallTime end, WallTime now) {
  const WallTime told = since + api::kUsualJobStart;
  Step waiting = report(std::move(reason), abridged(as_sentence(why), kLongestPodTrouble));
  waiting.change = now < told ? Change::None : Change::Report;
  waiting.until = now < told ? told : end;
  return waiting;
}

bool begins_again(const api::Restore& restore, const Observation& seen) {
  const WallTime prepared = restore.status.execution->prepared_at.value_or(WallTime{});
  return seen.pod_removed && !claimed(restore) && seen.now < prepared + seen.preparation;
}

Step decide_execution(const api::Restore& restore, const Observation& seen) {
  switch (restore.status.execution->stage) {
    case ExecutionStage::Prepared:
      if (!restore.fresh() && lock::is_mine(seen.cluster->lock, claim_of(restore))) {
        if (auto first = decide_undo(restore, seen)) {
          return *first;
        }
      }
      if (auto over = decide_too_late(restore, seen)) {
        return *over;
      }
      if (holds(restore, seen) && seen.read_replicas_run) {
        return await_read_replicas(restore, seen);
      }
      return holds(restore, seen) ? act(Act::GrantAccess, Change::Commit) : act(Act::Hold);
    case ExecutionStage::Committed:
      return decide_committed(restore, seen);
    default:
      return decide_job(restore, seen);
  }
}

}  // namespace baokeeper::operations::restore
