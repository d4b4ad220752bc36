#include "next_status.hpp"

#include "../phased/progress.hpp"
#include "../upgrade/preflight.hpp"
#include "decide_phases.hpp"
#include "decide_requests.hpp"
#include "progress.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::upgrade {
namespace {

using api::UpgradePhase;
using api::UpgradeStatus;
using std::chrono::seconds;

void after_lock(Record& record, const Outcome& outcome, const Observation& seen) {
  record.lock = outcome.lock;
  if (!record.upgrade) {
    record.upgrade = begun(record, seen);
  } else if (!record.upgrade->phase) {
    enter(*record.upgrade, UpgradePhase::Preflight, seen.now);
  }
  if (record.lock) {
    record.upgrade->operation_id = record.lock->operation_id;
  }
}

void after_patch(UpgradeStatus& upgrade,
                 const Step& step,
                 const Outcome& outcome,
                 const Observation& seen) {
  if (outcome.refused()) {
    upgrade.mode = api::UpgradeMode::Replace;
    upgrade.mode_reason = "Changing the running pod was refused: " + outcome.message;
  } else if (outcome.kind == Outcome::Kind::Done && !upgrade.failure) {
    begin_pod(upgrade, step.ordinal, seen);
  }
}

void after_act(Record& record, const Step& step, const Outcome& outcome, const Observation& seen) {
  const bool done = outcome.kind == Outcome::Kind::Done;
  UpgradeStatus* upgrade = record.upgrade ? &*record.upgrade : nullptr;
  switch (step.act) {
    case Act::AcquireLock:
      if (done) {
        after_lock(record, outcome, seen);
      }
      return;
    case Act::ReleaseLock:
      if (!done) {
        return;
      }
      release_upgrade_lock(record);
      // A pod that was taken back, or given up, is in flight no more.
      if (upgrade != nullptr && upgrade->current_pod != seen.pod_name(upgrade->current_partition)) {
        upgrade->current_pod.clear();
      }
      return;
    case Act::CreatePullPod:
      if (outcome.refused() && upgrade != nullptr) {
        upgrade->mode = api::UpgradeMode::Replace;
        upgrade->mode_reason = fmt::format(
            "On node {} the image could not be pulled first: {}", step.node, outcome.message);
      }
      return;
    case Act::DeletePullPods:
      return;
    case Act::CreateSnapshotJob:
      if (outcome.refused() && upgrade != nullptr) {
        set_snapshot(*upgrade,
                     failed_with(upgrade->snapshot, "BackupJobRefused", outcome.message, seen.now));
      }
      return;
    case Act::DeleteSnapshotJob:
      if (done && upgrade != nullptr && !step.reason.empty()) {
        set_snapshot(*upgrade, failed_with(upgrade->snapshot, step.reason, step.message, seen.now));
      } else if (done && upgrade != nullptr && upgrade->snapshot) {
        upgrade->snapshot->job.clear();
      }
      return;
    default:
      break;
  }
  if (upgrade == nullptr) {
    return;
  }
  switch (step.act) {
    case Act::CreateStepDownJob:
      if (outcome.refused()) {
        end_step_down(*upgrade, false, seen.now);
      }
      return;
    case Act::DeleteStepDownJob:
      if (done) {
        end_step_down(*upgrade, true, seen.now);
      }
      return;
    case Act::StepDown:
      ++upgrade->attempt;  // refused, too: it is not asked for ever
      end_step_down(*upgrade, done || outcome.kind == Outcome::Kind::Unknown, seen.now);
      return;
    case Act::AcceptRelease:
      accept_release(record,
                     {upgrade->target_version,
                      upgrade->target_image,
                      record.release && record.release->fast_raft_timings});
      return;
    case Act::PatchPodInPlace:
      after_patch(*upgrade, step, outcome, seen);
      return;
    case Act::LowerPartition:
      begin_pod(*upgrade, step.partition, seen);
      return;
    case Act::DeletePod:
      if (!upgrade->failure && (done || outcome.kind == Outcome::Kind::Unknown)) {
        add(upgrade->replaced_pods, step.ordinal);
      }
      return;
    case Act::MakeCommit: {
      const auto pod = seen.pods.find(step.ordinal);
      if (done && pod != seen.pods.end() && upgrade->current_pod == seen.pod_name(step.ordinal)) {
        upgrade->commit_target = outcome.commit_index;
        upgrade->commit_for = pod->second.start();
      }
      return;
    }
    default:
      return;
  }
}

/// spec.replicas counts until servers have different versions. No server leaves during an attempt,
/// so it covers all that run. The progress of another operator has no such number.
int replicas_of_attempt(const Record& record, const Observation& seen) {
  if (record.upgrade->replicas > 0 && (is_midway(record) || is_revert(*record.upgrade))) {
    return record.upgrade->replicas;
  }
  return std::max(seen.wish.replicas, seen.stateful_set ? seen.stateful_set->replicas : 0);
}

void after_note(Record& record, const Step& step, const Observation& seen) {
  if (step.note == Note::AcknowledgeRetry || step.note == Note::Retry) {
    record.handled.retry =
        pending_retry(record, seen).empty() ? record.handled.retry : pending_retry(record, seen);
  }
  if (!record.upgrade) {
    return;
  }
  UpgradeStatus& upgrade = *record.upgrade;
  switch (step.note) {
    case Note::BeginSnapshot:
      set_snapshot(upgrade, operations::begun(*seen.next_snapshot, seen.now));
      return;
    case Note::FinishSnapshot:
      upgrade.snapshot = finished(*upgrade.snapshot, *seen.snapshot->report, seen.now);
      phased::stop_waiting(upgrade);
      return;
    case Note::FailSnapshot:
      set_snapshot(upgrade, failed_with(upgrade.snapshot, step.reason, step.message, seen.now));
      return;
    case Note::BeginStepDown:
      upgrade.step_down_pod = seen.pod_name(step.ordinal);
      upgrade.last_step_down = std::chrono::ceil<seconds>(seen.now);
      ++upgrade.attempt;
      phased::stop_waiting(upgrade);
      return;
    case Note::FinishStepDown:
      end_step_down(
          upgrade, seen.step_down && seen.step_down->state == WorkView::State::Succeeded, seen.now);
      return;
    case Note::CompletePod:
      add(upgrade.completed_pods, step.ordinal);
      end_pod(upgrade, seen.now);
      if (target_of(upgrade) < 0) {
        enter(upgrade, UpgradePhase::Converge, seen.now);
      }
      return;
    case Note::FallBack:
      upgrade.mode = api::UpgradeMode::Replace;
      upgrade.mode_reason = step.message;
      return;
    case Note::Pause:
      pause(upgrade, seen.now);
      return;
    case Note::Resume:
      resume(upgrade, seen.now);
      return;
    case Note::Retry:
      upgrade.replicas = replicas_of_attempt(record, seen);
      begin_attempt(upgrade, seen, is_midway(record));
      return;
    case Note::Abandon:
      record.upgrade.reset();
      release_upgrade_lock(record);
      return;
    case Note::AcknowledgeRetry:
      return;
  }
}

void after_failure(Record& record, const Step& step, const Observation& seen) {
  UpgradeStatus& upgrade = *record.upgrade;
  upgrade.failure =
      api::UpgradeFailure{step.reason, step.message, std::chrono::floor<seconds>(seen.now)};
  phased::stop_waiting(upgrade);
  // The data needs the later version, also when the cluster is deleted and applied again.
  if (auto later = release_that_overtook(record, seen); later && step.reason == kRevertRefused) {
    accept_release(record, std::move(*later));
  }
  const bool takes_back = step.partition >= 0;
  if (takes_back) {
    upgrade.current_partition = step.partition;
  }
  // With nothing to bring back the lock goes in the same write.
  if (!takes_back && seen.pulls.empty() && upgrade.step_down_pod.empty() &&
      !is_under_way(upgrade.snapshot)) {
    release_upgrade_lock(record);
  }
}

void after_retarget(Record& record, const Observation& seen) {
  UpgradeStatus& upgrade = *record.upgrade;
  upgrade.target_version = seen.wish.version;
  upgrade.target_image = seen.wish.image;
  upgrade.replicas = replicas_of_attempt(record, seen);
  if (upgrade.from_image.empty() && record.release) {
    upgrade.from_image = record.release->image;
  }
  begin_attempt(upgrade, seen, is_midway(record));
}

void keep_checks(UpgradeStatus& upgrade, const Step& step) {
  if (!step.checks.empty()) {
    upgrade.checks = step.checks;
  }
}

}  // namespace

Record next_status(const Record& record,
                   const Step& step,
                   const Outcome& outcome,
                   const Observation& seen) {
  Record next = record;
  if (next.upgrade) {
    note_facts(*next.upgrade, seen);
    // A later version has led while the operator could not see it.
    if (is_revert(*next.upgrade) && seen.stateful_set && nobody_leads_with_target(next, seen)) {
      next.upgrade->way_back = api::WayBack::Closed;
    }
    keep_checks(*next.upgrade, step);
  }
  switch (step.kind) {
    case Step::Kind::Idle:
      break;
    case Step::Kind::Act: {
      const Record before = next;
      after_act(next, step, outcome, seen);
      if (outcome.kind != Outcome::Kind::Done && next == before && next.upgrade &&
          !next.upgrade->failure) {
        phased::wait_for(*next.upgrade, {}, told(step, outcome.message), seen.now);
      }
      break;
    }
    case Step::Kind::Note:
      after_note(next, step, seen);
      break;
    case Step::Kind::Advance:
      if (step.mode) {
        next.upgrade->mode = *step.mode;
        next.upgrade->mode_reason = step.message;
      }
      enter(*next.upgrade, step.phase, seen.now);
      break;
    case Step::Kind::Wait:
      if (next.upgrade && !next.upgrade->failure) {
        phased::wait_for(*next.upgrade, {}, step.message, seen.now);
      }
      break;
    case Step::Kind::Fail:
      after_failure(next, step, seen);
      break;
    case Step::Kind::Retarget:
      after_retarget(next, seen);
      break;
    case Step::Kind::Done:
      next.current_version = next.upgrade->target_version;
      next.upgrade.reset();
      release_upgrade_lock(next);
      break;
  }
  return next;
}

}  // namespace baokeeper::operations::upgrade
