#include "next_status.hpp"

#include "decide_parts.hpp"
#include "history.hpp"
#include "undo/undo.hpp"

#include "baokeeper/api/backup/stuck_job.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/resources/restore_job.hpp"
#include "baokeeper/servers/judge.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::restore {
namespace {

using api::ConditionStatus;
using api::ExecutionStage;
using api::RestorePhase;
using api::RestoreStatus;

WallTime whole_seconds(WallTime time) { return std::chrono::floor<std::chrono::seconds>(time); }

class Draft {
 public:
  Draft(const api::Restore& restore, const Observation& seen)
      : status(restore.status), at(whole_seconds(seen.now)), restore_(restore) {}

  void set(std::string_view type, ConditionStatus value, Reason reason, std::string message) {
    api::set_condition(status.conditions,
                       {std::string(type), value, std::move(reason), std::move(message), 0, {}},
                       restore_.generation,
                       format_rfc3339(at));
  }

  void end(RestorePhase phase, std::string message) {
    status.phase = phase;
    status.message = std::move(message);
    status.completion_time = at;
  }

  RestoreStatus status;
  WallTime at;

 private:
  const api::Restore& restore_;
};

/// The restore is over, and the cluster that it made goes with it.
void owe_cleanup(Draft& draft, const api::Restore& restore) {
  if (restore.owes_cleanup() && draft.status.target->cleanup.empty()) {
    draft.status.target->cleanup = "Pending";
  }
}

void reserve(Draft& draft, const api::Restore& restore) {
  draft.status.target = api::RestoreTarget{.reserved_at = draft.at};
  draft.status.message = "The operator creates cluster " + restore.cluster().name + ".";
}

void note_target(Draft& draft, const Outcome& outcome, const Observation& seen) {
  draft.status.target->uid = outcome.uid.empty() ? seen.cluster->uid : outcome.uid;
  if (!draft.status.finished()) {
    draft.status.message = "The new cluster starts.";
  }
}

void note_bootstrap(Draft& draft, const Observation& seen) {
  draft.status.target->bootstrap_cluster_id = seen.servers.front().cluster_id;
  draft.status.target->data_claim_uid = seen.claim->uid;
  draft.status.message = "The new cluster runs and is empty.";
}

void prepare(Draft& draft, const api::Restore& restore, const Step& step, const Observation& seen) {
  auto& status = draft.status;
  status.phase = RestorePhase::Running;
  status.message = "The cluster is reserved for the restore.";
  api::RestoreExecution execution;
  execution.operation_id = restore.uid;
  execution.stage = ExecutionStage::Prepared;
  execution.target_uid = seen.cluster->uid;
  execution.job_name = resources::restore_job_name(restore);
  execution.prepared_at = draft.at;
  status.execution = std::move(execution);
  draft.set(api::condition::kRestoreConfigurationReady,
            ConditionStatus::True,
            "Ready",
            "The checks passed, and the cluster is reserved for the restore.");
  if (step.by_force) {
    draft.set(api::condition::kOperationLockOverride,
              ConditionStatus::True,
              "OperationLockOverridden",
              step.message);
  }
}

/// A record takes over the Disposable cluster of its earlier life, which would otherwise stay.
void take_over_copy(Draft& draft, const Observation& seen) {
  draft.status.target = api::RestoreTarget{.reserved_at = draft.at};
  draft.status.target->uid = seen.cluster->uid;
  draft.status.target->data_claim_uid = seen.claim ? seen.claim->uid : "";
  draft.status.target->cleanup = "Pending";
}

void fail(Draft& draft, const api::Restore& restore, const Step& step) {
  owe_cleanup(draft, restore);
  if (!draft.status.execution) {
    draft.set(api::condition::kRestoreConfigurationReady,
              ConditionStatus::False,
              step.reason,
              step.message);
  } else if (draft.status.execution->stage != ExecutionStage::TerminalObserved) {
    draft.status.execution->stage = ExecutionStage::TerminalObserved;
    draft.status.execution->result = api::ExecutionResult::Failed;
    draft.status.execution->terminal_observed_at = draft.at;
  }
  draft.set(
      api::condition::kRestoreComplete, ConditionStatus::False, "RestoreFailed", step.message);
  draft.set(api::condition::kRecoveryReleased,
            ConditionStatus::True,
            "Released",
            "The restore is over and has released the cluster.");
  draft.status.failure_reason = step.reason;
  draft.end(RestorePhase::Failed, step.message);
}

void doubt(Draft& draft, const Step& step) {
  auto& status = draft.status;
  status.phase = RestorePhase::Unknown;
  status.message = step.message;
  if (status.execution) {
    status.execution->stage = ExecutionStage::Unknown;
  }
  draft.set(api::condition::kRestoreComplete,
            ConditionStatus::Unknown,
            "RestoreExecutionUnknown",
            step.message);
}

void observe(Draft& draft, const Step& step, const Observation& seen) {
  auto& execution = *draft.status.execution;
  execution.stage = ExecutionStage::TerminalObserved;
  execution.result = step.result;
  execution.terminal_observed_at = draft.at;
  draft.status.message = step.message;
  if (seen.report) {
    draft.status.snapshot_size = static_cast<std::int64_t>(seen.report->size);
  }
}

void complete(Draft& draft,
              const api::Restore& restore,
              const Step& step,
              const Observation& seen) {
  owe_cleanup(draft, restore);
  if (draft.status.target) {
    draft.status.target->applied_at = draft.at;
  }
  if (draft.status.restart) {
    draft.status.restart->completed_at = draft.at;
  }
  draft.set(api::condition::kRestoreComplete,
            ConditionStatus::True,
            "RestoreSucceeded",
            "The snapshot was restored, and the servers have its data.");
  const bool left = !step.reason.empty();
  const bool first_data = !restore.replaces().empty();
  const auto lost = std::ranges::find_if(seen.servers, &Server::is_lost);
  const std::string without =
      lost == seen.servers.end() ? ""
                                 : fmt::format(
                                       "The snapshot was restored, and a majority of the servers "
                                       "has its data. {}, so {} gets it later.",
                                       lost->lost_since ? "Node " + lost->node + " does not respond"
                                                        : "One pod waits for a node",
                                       lost->name);
  const std::string well = !without.empty()       ? without
                           : first_data           ? "The cluster starts with the restored data."
                           : restore.disposable() ? "The new cluster serves the restored data."
                           : seen.login == Login::Works
                               ? "Every server serves, and the operator can log in."
                               : "Every server serves.";
  draft.set(api::condition::kRecoveryReleased,
            left ? ConditionStatus::False : ConditionStatus::True,
            left ? step.reason : "Recovered",
            left ? step.message : well);
  draft.end(RestorePhase::Completed,
            left               ? "The snapshot was restored. " + step.message
            : !without.empty() ? without
            : first_data       ? "The snapshot was restored, and the cluster starts with it."
                               : "The snapshot was restored, and every server has its data.");
}

void resumed(Draft& draft, const api::Restore& restore, const Step& step) {
  owe_cleanup(draft, restore);
  draft.status.restart->completed_at = draft.at;
  draft.status.completion_time = draft.at;
  draft.status.message = step.reason.empty()
                             ? "Every server was restarted, and the cluster serves the data that "
                               "it has."
                             : step.message;
  draft.set(api::condition::kRecoveryReleased,
            step.reason.empty() ? ConditionStatus::True : ConditionStatus::False,
            step.reason.empty() ? "Resumed" : step.reason,
            draft.status.message);
}

void abandoned(Draft& draft) {
  draft.status.administrator_disposition = api::Disposition::Abandon;
  draft.status.completion_time = draft.at;
  draft.status.message =
      "The restore was abandoned, and the cluster is paused. Once it is repaired, set its "
      "spec.paused "
      "to false.";
  draft.set(
      api::condition::kRecoveryReleased, ConditionStatus::True, "Abandoned", draft.status.message);
}

/// What source.select chose: from the claim, or from the report of a Job that did not get so far.
void note_choice(RestoreStatus& status, const Observation& seen) {
  if (status.submission_claim && !status.submission_claim->key.empty()) {
    status.snapshot_key = status.submission_claim->key;
    status.snapshot_time = status.submission_claim->taken_at;
  } else if (status.snapshot_key.empty() && seen.report) {
    status.snapshot_key = seen.report->key;
  }
  if (seen.report) {
    status.missing_seal_key_id = seen.report->missing_seal_key_id;
    status.readable_snapshot_key = seen.report->readable_key;
  }
}

/// Takes back the report of a Job whose pod does not start. False: there was none.
bool forget_stuck_job(RestoreStatus& status) {
  const auto reports_it = [](const api::Condition& condition) {
    return condition.type == api::condition::kRecoveryReleased &&
           api::is_stuck_job(condition.reason);
  };
  if (std::erase_if(status.conditions, reports_it) == 0) {
    return false;
  }
  status.message = "The restore goes on.";
  return true;
}

/// Ready, Reconciling and Stalled, from which Flux, Argo CD and `kubectl wait` know how it stands.
void tell_tools(Draft& draft) {
  namespace condition = api::condition;
  const auto& status = draft.status;
  const std::string message = status.message;
  const auto* released = api::find(status.conditions, condition::kRecoveryReleased);
  const bool is_free = released != nullptr && released->status == ConditionStatus::True;
  const auto* checked = api::find(status.conditions, condition::kRestoreConfigurationReady);
  const bool asks = checked != nullptr && checked->reason == kAlreadyRestored;
  const bool works = !status.completion_time && status.phase != RestorePhase::Unknown && !asks;
  const bool resumed = status.restart && status.restart->completed_at;
  const bool ready = !works && is_free && (status.phase == RestorePhase::Completed || resumed);
  const auto is = [](bool yes) { return yes ? ConditionStatus::True : ConditionStatus::False; };
  const Reason reason = works                                  ? "InProgress"
                        : asks                                 ? checked->reason
                        : ready                                ? "RestoreSucceeded"
                        : released != nullptr && !is_free      ? released->reason
                        : status.phase == RestorePhase::Failed ? Reason("RestoreFailed")
                                                               : Reason("RestoreExecutionUnknown");
  draft.set(condition::kReady, is(ready), reason, message);
  draft.set(condition::kReconciling, is(works), reason, message);
  draft.set(condition::kStalled, is(!works && !ready), reason, message);
}

}  // namespace

Step came_to(const Step& step, const Outcome& outcome) {
  if (outcome.kind == Outcome::Kind::Held) {
    return change(Change::Block, "OperationLockBlocked", "The restore waits: " + outcome.message);
  }
  if (outcome.kind != Outcome::Kind::Refused) {
    return step;
  }
  const auto refused = [&outcome](const char* what) {
    return fmt::format("The API server refused {}: {}", what, as_sentence(outcome.message));
  };
  switch (step.act) {
    case Act::CreateCanary:
      return change(Change::Fail, "TargetRefused", refused("the canary of the isolation check"));
    case Act::MarkCopy:
      return nothing_sent("TargetRefused", refused("the annotation that isolates the copy"));
    case Act::CreateReader:
      return change(Change::Fail, "TargetRefused", refused("the pod that reads the copy"));
    case Act::CreateTarget:
      return outcome.reason == "SealMismatch"
                 ? change(Change::Fail, outcome.reason, outcome.message)
                 : change(Change::Fail, "TargetRefused", refused("the new cluster"));
    case Act::GrantAccess:
      if (!outcome.reason.empty()) {
        return nothing_sent(outcome.reason, refused("the annotation that records the restore"));
      }
      return nothing_sent("RestoreJobRefused", refused("the Job's ServiceAccount or its Role"));
    case Act::CreateJob:
      return nothing_sent("RestoreJobRefused", refused("the Job"));
    case Act::CreateSnapshotJob:
      return change(Change::FailSnapshot, "RestoreJobRefused", outcome.message);
    case Act::DeleteSnapshotJob:
      return change(step.change, step.reason, step.message);  // the Job has a deadline of its own
    default:
      return {};  // asked again
  }
}

RestoreStatus next_status(const api::Restore& restore,
                          const Step& asked,
                          const Outcome& outcome,
                          const Observation& seen) {
  Draft draft(restore, seen);
  auto& status = draft.status;
  if (outcome.kind == Outcome::Kind::Failed || outcome.kind == Outcome::Kind::Unknown) {
    return status;
  }
  if (outcome.kind == Outcome::Kind::Refused && asked.act == Act::TakeLock) {
    status.message = as_sentence(outcome.message);
  }
  const Step step = came_to(asked, outcome);
  const bool is_stuck = step.change == Change::Report && api::is_stuck_job(step.reason);
  if (!is_stuck && forget_stuck_job(status)) {
    tell_tools(draft);
  }
  switch (step.change) {
    case Change::None:
      break;
    case Change::Begin:
      status.phase = RestorePhase::Validating;
      status.start_time = draft.at;
      status.snapshot_key = restore.source().key;
      status.message = "The operator checks spec, credentials and cluster.";
      break;
    case Change::Block:
      status.message = step.message;
      draft.set(api::condition::kRestoreConfigurationReady,
                ConditionStatus::False,
                step.reason,
                step.message);
      break;
    case Change::Reserve:
      reserve(draft, restore);
      break;
    case Change::NoteTarget:
      note_target(draft, outcome, seen);
      break;
    case Change::NoteBootstrap:
      note_bootstrap(draft, seen);
      break;
    case Change::Prepare:
      prepare(draft, restore, step, seen);
      break;
    case Change::BeginSnapshot:
    case Change::FinishSnapshot:
    case Change::FailSnapshot:
    case Change::SkipSnapshot:
      note_undo(status, step, seen);
      break;
    case Change::Commit:
      status.execution->stage = ExecutionStage::Committed;
      status.execution->committed_at = draft.at;
      break;
    case Change::NoteJob:
      status.execution->stage = ExecutionStage::Created;
      status.execution->job_uid = outcome.uid.empty() ? seen.job_uid : outcome.uid;
      status.execution->created_at = draft.at;
      status.message = "The Job fetches and checks the snapshot.";
      break;
    case Change::Fail:
      if (seen.came_back && left_its_copy(restore, seen)) {
        take_over_copy(draft, seen);
      }
      fail(draft, restore, step);
      break;
    case Change::Doubt:
      doubt(draft, step);
      break;
    case Change::Observe:
      observe(draft, step, seen);
      break;
    case Change::Report:
      if (is_stuck || step.reason == servers::kCannotLead || status.administrator_disposition) {
        status.message = step.message;
      }
      draft.set(
          api::condition::kRecoveryReleased, ConditionStatus::False, step.reason, step.message);
      break;
    case Change::Complete:
      complete(draft, restore, step, seen);
      break;
    case Change::BeginResume:
      status.administrator_disposition = api::Disposition::Resume;
      status.message = step.message;
      [[fallthrough]];
    case Change::BeginRestart:
      status.restart = api::RestoreRestart{step.pods, {}};
      draft.set(
          api::condition::kRecoveryReleased, ConditionStatus::False, step.reason, step.message);
      break;
    case Change::EndResume:
      resumed(draft, restore, step);
      break;
    case Change::Abandon:
      abandoned(draft);
      break;
    case Change::EndCleanup:
      status.target->cleanup = "Complete";
      break;
    case Change::MissCleanup:
      status.target->cleanup = "Failed";
      break;
  }
  if (step.change != Change::None) {
    note_choice(status, seen);
    add_way_back(status, restore, step, seen);
    tell_tools(draft);
  }
  return status;
}

}  // namespace baokeeper::operations::restore
