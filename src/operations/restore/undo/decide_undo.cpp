#include "../decide_parts.hpp"
#include "undo.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/backup/restore_undo.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::restore {
namespace {

constexpr Reason kUndoFailed = "PreRestoreSnapshotFailed";
/// Of why that snapshot failed, alone and at the end of another message.
constexpr std::size_t kLongestUndoCause = 180;
constexpr std::size_t kLongestFinality = 90;

Step await_snapshot(WallTime until) {
  Step waiting = wait("RestoreRunning");
  waiting.until = until;
  return waiting;
}

Step end_attempt(Reason reason, std::string message) {
  Step ending = change(Change::FailSnapshot, std::move(reason), std::move(message));
  ending.act = Act::DeleteSnapshotJob;
  return ending;
}

Step decide_snapshot_job(const SnapshotGate& gate, const Observation& seen) {
  const SnapshotSight& sight = seen.undo.sight;
  auto verdict = sight.job ? judge_snapshot(order_under_way(gate), *sight.job) : SnapshotVerdict{};
  const WallTime begun = gate.snapshot->started_at.value_or(gate.phase_started_at);
  // The Job has as long to store a snapshot as the restore has to fetch one.
  WallTime end = begun + kUndoStartPatience + seen.preparation;
  switch (verdict.kind) {
    case SnapshotVerdict::Kind::Succeeded:
      return change(Change::FinishSnapshot);
    case SnapshotVerdict::Kind::Failed:
      return change(Change::FailSnapshot, std::move(verdict.reason), std::move(verdict.message));
    case SnapshotVerdict::Kind::Stuck:
      end = begun + kUndoStartPatience;
      if (seen.now >= end) {
        return end_attempt(std::move(verdict.reason), std::move(verdict.message));
      }
      // The conditions of a restore for single secrets are about its copy.
      return seen.reader.wanted
                 ? await_snapshot(end)
                 : report_stuck(std::move(verdict.reason), verdict.message, begun, end, seen.now);
    case SnapshotVerdict::Kind::Absent:
    case SnapshotVerdict::Kind::Running:
      break;
  }
  if (seen.now >= end) {
    return end_attempt("Timeout", fmt::format("Job {} did not end in time.", gate.snapshot->job));
  }
  return verdict.kind == SnapshotVerdict::Kind::Absent ? act(Act::CreateSnapshotJob)
                                                       : await_snapshot(end);
}

Step decide_another_attempt(const SnapshotGate& gate, const Observation& seen) {
  if (!seen.undo.obstacle.empty()) {
    return change(
        Change::SkipSnapshot, seen.undo.wanted ? kUndoFailed : Reason(), seen.undo.obstacle);
  }
  SnapshotStep next = decide_snapshot(gate, seen.undo.sight);
  const WallTime end = gate.phase_started_at + kUndoPatience;
  if (gate.snapshot && (next.kind == SnapshotStep::Kind::GiveUp || seen.now >= end)) {
    return change(
        Change::SkipSnapshot,
        kUndoFailed,
        fmt::format("the snapshot before it failed with {}: {}",
                    gate.snapshot->failure_reason,
                    abridged(as_sentence(gate.snapshot->failure_message), kLongestUndoCause)));
  }
  if (next.kind == SnapshotStep::Kind::Fail) {
    return change(Change::FailSnapshot, std::move(next.reason), std::move(next.message));
  }
  return next.kind == SnapshotStep::Kind::Begin
             ? change(Change::BeginSnapshot)
             : await_snapshot(std::min(next.until.value_or(end), end));
}

/// What stands before the command; "" where the restore has not ended, or has sent nothing.
std::string_view when_to_undo(const api::RestoreStatus& status,
                              const Step& step,
                              const Observation& seen) {
  const bool unsent = !status.submission_claim ||
                      (seen.report && seen.report->submission == job::Submission::NotSent);
  switch (step.change) {
    case Change::Complete:
    case Change::EndResume:
      return step.reason.empty() ? "To undo the restore" : "To undo the restore after that";
    case Change::Abandon:
      return "To undo the restore after that";
    case Change::Doubt:
      return "To restart every server and bring back the data from before";
    case Change::Fail:
      return unsent ? "" : "If data is missing all the same, bring back that from before";
    default:
      return "";
  }
}

/// The roles in another cluster's data name that cluster's Jobs, even where the operator's works.
std::string login_advice(const api::Restore& restore, const Step& step) {
  const auto original = api::original_of(restore);
  if (step.change != Change::Complete || !step.reason.empty() || !original ||
      *original == restore.cluster()) {
    return {};
  }
  return fmt::format(
      "The data has the logins of {}. For backups and an undo, run kubectl baokeeper create-login "
      "{} -n {} with a token of its administrator in BAO_TOKEN. ",
      original->text(),
      restore.cluster().name,
      restore.key.namespace_);
}

}  // namespace

SnapshotGate undo_gate(const api::Restore& restore) {
  const auto& execution = *restore.status.execution;
  SnapshotGate gate;
  gate.operation_id = api::undo_operation_id(restore.uid);
  gate.snapshot = restore.status.undo ? restore.status.undo->snapshot : std::nullopt;
  // A copy for single secrets has its data by the time that the live cluster gives its snapshot.
  gate.phase_started_at =
      execution.terminal_observed_at.value_or(execution.prepared_at.value_or(WallTime{}));
  gate.type = snapshot::SnapshotType::PreRestore;
  return gate;
}

std::optional<Step> decide_undo(const api::Restore& restore, const Observation& seen) {
  const auto& undo = restore.status.undo;
  if (!seen.undo.applies || (undo && (undo->is_stored() || !undo->unavailable.empty()))) {
    return std::nullopt;
  }
  const SnapshotGate gate = undo_gate(restore);
  return is_under_way(gate.snapshot) ? decide_snapshot_job(gate, seen)
                                     : decide_another_attempt(gate, seen);
}

void note_undo(api::RestoreStatus& status, const Step& step, const Observation& seen) {
  api::RestoreUndo undo = status.undo.value_or(api::RestoreUndo{});
  if (step.change == Change::BeginSnapshot) {
    undo.snapshot = begun(*seen.undo.sight.next, seen.now);
    undo.target = seen.undo.target;
    status.message = fmt::format(
        "Job {} first takes a snapshot, so that the restore can be undone.", undo.snapshot->job);
  } else if (step.change == Change::FailSnapshot) {
    undo.snapshot = failed_with(undo.snapshot, step.reason, step.message, seen.now);
    status.message = fmt::format("Attempt {} of {} at the snapshot before the restore failed: {}",
                                 undo.snapshot->attempts,
                                 kSnapshotAttempts,
                                 abridged(as_sentence(step.message), kLongestUndoCause));
  } else if (step.change == Change::FinishSnapshot) {
    undo.snapshot = finished(*undo.snapshot, *seen.undo.sight.job->report, seen.now);
    status.message =
        fmt::format("Snapshot {} has the data from before the restore.", undo.snapshot->key);
  } else {
    undo.unavailable = step.message;
  }
  const bool is_over = undo.is_stored() || !undo.unavailable.empty();
  status.undo = std::move(undo);
  if (step.change == Change::SkipSnapshot) {
    status.message = api::why_it_is_final(status);
  }
  if (is_over && status.execution->stage == api::ExecutionStage::Prepared) {
    // The time to fetch the snapshot that is restored counts from here.
    status.execution->prepared_at = std::chrono::floor<std::chrono::seconds>(seen.now);
  }
}

void add_way_back(api::RestoreStatus& status,
                  const api::Restore& restore,
                  const Step& step,
                  const Observation& seen) {
  const std::string_view when = when_to_undo(status, step, seen);
  if (when.empty() || restore.fresh() || !restore.replaces().empty()) {
    return;
  }
  // A restore marks a cluster before its snapshot, which then has no data of a copy.
  if (status.undo && !seen.copy.marked_by_it && brings_own_data_back(restore, seen)) {
    status.undo->copy_of = seen.copy.marked_original;
  }
  std::string way = api::why_it_is_final(status);
  if (way.size() > kLongestFinality) {
    way = "The restore cannot be undone; status.undo says why.";
  }
  if (!status.undo) {
    way = fmt::format(
        "If a snapshot was taken before the restore, this lists it as pre-restore: kubectl "
        "baokeeper backups {} -n {}",
        restore.cluster().name,
        restore.key.namespace_);
    way = seen.undo.wanted ? way : "";
  } else if (status.undo->is_stored() && step.reason == "SealMismatch") {
    // A server checks the seal before it touches its data.
    way = fmt::format("Snapshot {} is not needed.", status.undo->snapshot->key);
  } else if (status.undo->is_stored()) {
    // Only a server that leads takes a restore.
    const bool sealed =
        step.change != Change::EndResume && seen.report && seen.report->reason == "ServersSealed";
    const std::string& key = status.undo->snapshot->key;
    way =
        sealed || step.reason == "ClusterGone"
            ? fmt::format("Start a cluster from snapshot {}, which has the data from before.", key)
            : fmt::format(
                  "{}{}: {}", login_advice(restore, step), when, api::undo_command(restore, key));
  } else if (step.change == Change::Fail) {
    way.clear();  // as far as anybody knows there is nothing to undo
  }
  if (!way.empty()) {
    status.message += (status.message.ends_with('.') ? " " : "\n") + way;
  }
}

}  // namespace baokeeper::operations::restore
