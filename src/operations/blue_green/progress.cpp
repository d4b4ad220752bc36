#include "progress.hpp"

#include "../phased/progress.hpp"
#include "decisions/decide.hpp"
#include "decisions/decide_requests.hpp"
#include "mesh.hpp"
#include "phases.hpp"

#include "baokeeper/resources/validation_hook.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;
using std::chrono::seconds;

WallTime whole(WallTime time) { return std::chrono::floor<seconds>(time); }

/// Servers of Green have names that none had before: leaders dial those of earlier ones for a while
/// at the address of then, and volumes of retired ones are still held.
std::string new_revision(const BlueGreenStatus& status, const Wish& wish) {
  std::string revision = api::revision_of(wish.version, wish.raw_image, wish.replicas);
  const bool had = status.rollback_started_at || revision == status.blue_revision ||
                   std::any_of(status.retired.begin(), status.retired.end(), [&](const auto& one) {
                     return one.revision == revision;
                   });
  return had ? api::revision_of(wish.version, wish.raw_image, wish.replicas, status.operation_id)
             : revision;
}

}  // namespace

void note_facts(BlueGreenStatus& status, const Observation& seen) {
  if (!is_active(status)) {
    return;
  }
  const Mesh mesh(status, seen);
  if (const auto leader = mesh.leader()) {
    const std::string name = mesh.name(*leader);
    const bool moved = !status.leader.empty() && status.leader != name;
    status.elections += moved ? 1 : 0;
    if (moved && status.job == api::MeshAction::Demote) {
      status.last_step_down = std::chrono::ceil<seconds>(seen.now);
    }
    status.leader = name;
  }
  if (is_closed(status, seen)) {
    status.way_back = api::WayBack::Closed;
  }
}

void enter(BlueGreenStatus& status, BlueGreenPhase phase, WallTime now) {
  status.phase = phase;
  phased::start_phase(status, now);
  status.job_failures = 0;
  status.synced_since.reset();
  status.failure.reset();
}

BlueGreenStatus begun(const Record& record, const Observation& seen, std::string operation_id) {
  BlueGreenStatus status = record.blue_green ? ended(*record.blue_green) : BlueGreenStatus{};
  status.operation_id = std::move(operation_id);
  status.started_at = whole(seen.now);
  status.blue = seen.serving;
  status.blue_revision =
      seen.serving.revision.empty() ? status.blue_revision : seen.serving.revision;
  // What was accepted last is what runs, unless it was never said.
  if (status.blue.version.empty()) {
    status.blue.version = running_version(record);
  }
  status.green = {
      new_revision(status, seen.wish), seen.wish.version, seen.wish.image, seen.wish.replicas};
  status.manual_promotion = !seen.wish.auto_promote;
  status.failed_target.reset();
  enter(status, BlueGreenPhase::Preflight, seen.now);
  return status;
}

BlueGreenStatus ended(const BlueGreenStatus& status) {
  BlueGreenStatus rest;
  rest.phase = BlueGreenPhase::Idle;
  rest.operation_id = status.operation_id;
  rest.blue_revision = status.blue_revision;
  rest.blue_controller_revision = status.blue_controller_revision;
  rest.rollback_reason = status.rollback_reason;
  rest.rollback_started_at = status.rollback_started_at;
  rest.checks = status.checks;
  rest.failed_target = status.failed_target;
  rest.replacement = status.replacement;
  if (rest.replacement && rest.replacement->result == api::Replacement::Result::Running) {
    rest.replacement.reset();  // its end is written anew, or it was lost with status
  }
  rest.retired = status.retired;
  return rest;
}

void begin_job(BlueGreenStatus& status, api::MeshAction action, WallTime now) {
  status.job = action;
  ++status.job_attempt;
  status.job_started_at = whole(now);
  if (status.phase == BlueGreenPhase::Cleanup) {
    status.way_back = api::WayBack::Closed;
  }
  phased::stop_waiting(status);
}

void end_job(BlueGreenStatus& status) {
  status.job.reset();
  status.job_started_at.reset();
  phased::stop_waiting(status);
}

void fail_job(BlueGreenStatus& status, const Step& step, const Observation& seen) {
  const std::string action(status.job ? api::to_string(*status.job) : "");
  status.last_job_failure = seen.job && !seen.job->name.empty()
                                ? seen.job->name
                                : fmt::format("{}-{}", action, status.job_attempt);
  end_job(status);
  status.job_failures = step.permanent
                            ? std::max(status.job_failures + 1, seen.wish.max_job_failures)
                            : status.job_failures + 1;
  phased::wait_for(status,
                   step.reason.empty() ? row_of(*status.phase).reason : step.reason,
                   step.message,
                   seen.now);
}

void write_hook(BlueGreenStatus& status, const Step& step, const Observation& seen) {
  const WallTime now = whole(seen.now);
  if (step.note == Note::PrepareHook) {
    api::HookReceipt receipt;
    receipt.operation_id = status.operation_id;
    receipt.green_revision = status.green.revision;
    receipt.spec_hash = seen.wish.hook ? seen.wish.hook->hash : std::string();
    receipt.job = resources::validation_hook_job_name(
        seen.cluster, receipt.operation_id, receipt.green_revision, receipt.spec_hash);
    receipt.prepared_at = now;
    status.hook = std::move(receipt);
    return;
  }
  if (!status.hook) {
    return;
  }
  api::HookReceipt& receipt = *status.hook;
  if (step.note == Note::CommitHook) {
    receipt.stage = api::HookStage::Committed;
    receipt.committed_at = now;
  } else if (step.note == Note::RecordHook) {
    receipt.stage = api::HookStage::Created;
    receipt.job_uid = step.uid;
    receipt.created_at = now;
  } else if (step.note == Note::FinishHook) {
    receipt.stage = api::HookStage::TerminalObserved;
    receipt.succeeded = step.succeeded;
    receipt.ended_at = now;
    if (!step.succeeded) {
      phased::wait_for(status, "ValidationHookFailed", step.message, seen.now);
    }
  } else {
    receipt.stage = api::HookStage::Unknown;
  }
}

void finish(Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  BlueGreenStatus next = ended(status);
  api::RetiredRevision retired;
  retired.revision = status.blue.revision;
  retired.version = status.blue.version;
  retired.image = status.blue.image;
  retired.replicas = status.blue.replicas;
  retired.retired_at = whole(seen.now);
  if (seen.wish.hold) {
    retired.delete_after = retired.retired_at + *seen.wish.hold;
  }
  std::erase_if(next.retired,
                [&](const auto& before) { return before.revision == retired.revision; });
  next.retired.push_back(std::move(retired));
  next.blue_revision = status.green.revision;
  next.blue_controller_revision.clear();
  next.rollback_reason.clear();
  next.rollback_started_at.reset();
  record.release = api::Release{status.green.version,
                                status.green.image,
                                record.release && record.release->fast_raft_timings};
  record.current_version = status.green.version;
  record.blue_green = std::move(next);
  release_upgrade_lock(record);
}

void give_up(Record& record, const Step& step, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  BlueGreenStatus next = ended(status);
  const bool touched = status.phase == BlueGreenPhase::RollbackCleanup;
  next.failed_target = api::FailedTarget{status.green.version,
                                         status.green.image,
                                         touched ? status.green.revision : std::string(),
                                         step.reason,
                                         step.message,
                                         whole(seen.now)};
  record.blue_green = std::move(next);
  release_upgrade_lock(record);
}

}  // namespace baokeeper::operations::blue_green
