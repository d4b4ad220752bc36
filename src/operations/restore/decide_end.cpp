// Letting go: of the hold, of the lock, of a Job that must not begin any more, and of the restore
// itself when it is deleted. Every one of these is tried until it is done, whatever the phase says.
#include "decide_parts.hpp"

namespace baokeeper::operations::restore {
namespace {

using api::ExecutionStage;
using api::RestorePhase;
using JobKind = JobReading::Kind;

/// It exists, is ours, and has not ended.
bool runs(const JobReading& job) {
  return job.kind == JobKind::Running || job.kind == JobKind::NeverScheduled ||
         job.kind == JobKind::CannotPull || job.kind == JobKind::CannotStart;
}

bool exists(const JobReading& job) {
  return runs(job) || job.kind == JobKind::Succeeded || job.kind == JobKind::Failed ||
         job.kind == JobKind::Evicted || job.kind == JobKind::NodeLost;
}

Step withdraw_first(const api::Restore& restore, const Observation& seen) {
  const auto& execution = *restore.status.execution;
  const bool gets_another =
      seen.job.kind == JobKind::NodeLost || begins_again(restore, seen) ||
      (execution.stage == ExecutionStage::Committed && !execution.job_uid.empty());
  const bool over = seen.job.over() && seen.job.kind != JobKind::Absent && !gets_another;
  if (over || restore.status.submission_claim) {
    return decide_execution(restore, seen);
  }
  return nothing_sent("RestoreDeleted", "The restore was deleted while it was under way.");
}

bool is_for(const api::Restore& restore, const std::optional<ClusterView>& cluster) {
  return cluster && !cluster->deleting &&
         (!restore.status.execution || restore.status.execution->target_uid == cluster->uid);
}

}  // namespace

Step decide_release(const api::Restore& restore, const Observation& seen) {
  if (holds(restore, seen)) {
    return act(Act::Unhold);
  }
  if (seen.cluster && lock::is_mine(seen.cluster->lock, claim_of(restore))) {
    // The marks go before the lock, or the next restore would rely on an isolation that then ends.
    return act(decide_final_marks(restore, seen).value_or(Act::ReleaseLock));
  }
  if (runs(seen.job)) {
    return act(Act::DeleteJob);
  }
  if (seen.undo.sight.job && runs(seen.undo.sight.job->job)) {
    return act(Act::DeleteSnapshotJob);
  }
  if (marked_in_vain(restore, seen)) {
    return act(Act::UnmarkCopy);
  }
  const IsolationView& check = restore.disposable() ? seen.isolation : seen.copy.proof;
  if (check.canary_exists || check.canary_policy_exists || seen.copy.checker_exists) {
    return act(Act::DeleteCanary);
  }
  return decide_cleanup(restore, seen).value_or(wait());
}

Step decide_deletion(const api::Restore& restore, const Observation& seen) {
  if (!restore.has_finalizer(api::kRestoreFinalizer)) {
    return wait();
  }
  const auto& status = restore.status;
  // With a Disposable cluster goes whatever was done to it: nobody has to say what that was.
  const bool all_goes = restore.disposable() && status.target;
  if (is_for(restore, seen.cluster) && !restore.settled()) {
    if (status.phase == RestorePhase::Unknown && !all_goes) {
      return decide_doubt(restore, seen);
    }
    if (!(all_goes && status.submission_claim) && status.execution &&
        status.execution->stage <= ExecutionStage::Created) {
      return withdraw_first(restore, seen);
    }
  }
  if (all_goes && !status.execution && !restore.settled()) {
    return change(Change::Fail,
                  "RestoreDeleted",
                  "The restore was deleted while its new cluster was being created.");
  }
  Step release = decide_release(restore, seen);
  if (release.act != Act::None || restore.owes_cleanup()) {
    return release;
  }
  return exists(seen.job) ? act(Act::DeleteJob) : act(Act::RemoveFinalizer);
}

}  // namespace baokeeper::operations::restore
