#include "tell.hpp"

#include "../phased/deadline.hpp"
#include "mesh.hpp"
#include "phases.hpp"
#include "volumes/tell.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;
using api::Side;
using telemetry::Field;

constexpr const char* kStrategy = "BlueGreen";

const BlueGreenStatus& status_of(const Record& record) {
  static const BlueGreenStatus kNone;
  return record.blue_green ? *record.blue_green : kNone;
}

bool is_active(const Record& record) {
  return record.blue_green && api::is_active(*record.blue_green);
}

std::vector<Field> versions(const BlueGreenStatus& status) {
  return {{"strategy", kStrategy},
          {"from_version", status.blue.version},
          {"target_version", status.green.version}};
}

std::vector<Field> with_reason(std::vector<Field> fields, const Reason& reason) {
  fields.push_back({"reason", reason});
  return fields;
}

void tell_begun(const Teller& teller, const BlueGreenStatus& status) {
  teller.count("openbao_upgrade_total", {kStrategy});
  teller.audit("UpgradeStarted", versions(status));
  teller.event(
      "UpgradeStarted",
      fmt::format("The blue-green upgrade from {} to {} begins with checks; nothing changes yet.",
                  shown(status, Side::Blue),
                  shown(status, Side::Green)));
}

void tell_phase(const Teller& teller, const BlueGreenStatus& before, const BlueGreenStatus& after) {
  const auto was = before.phase.value_or(BlueGreenPhase::Idle);
  const auto is = after.phase.value_or(BlueGreenPhase::Idle);
  if (was == is) {
    return;
  }
  teller.audit("BlueGreenPhaseTransition",
               {{"phase_from", std::string(api::to_string(was))},
                {"phase_to", std::string(api::to_string(is))}});
  if (is == BlueGreenPhase::Promoting && !replaces_volumes(after)) {
    teller.count("openbao_bluegreen_promotions_total");
  }
  if (is != BlueGreenPhase::Idle && was != BlueGreenPhase::Idle) {
    const bool single = is == BlueGreenPhase::DemotingBlue && replaces_one_volume(after);
    teller.event("BlueGreenPhase",
                 fmt::format("{}: {}",
                             api::to_string(is),
                             single ? "The server that gets a new volume loses its vote."
                                    : row_of(is).sentence));
  }
}

void tell_failed_job(const Teller& teller,
                     const BlueGreenStatus& before,
                     const BlueGreenStatus& after) {
  const bool failed = before.job && !after.job && after.job_failures > before.job_failures;
  if (!failed) {
    return;
  }
  const std::string action(api::to_string(*before.job));
  teller.count("openbao_bluegreen_job_failures_total", {action});
  teller.audit("BlueGreenJobFailed", {{"job", after.last_job_failure}, {"action", action}});
  teller.warn(
      "BlueGreenJobFailed",
      fmt::format(
          "{}, attempt {}: {}", after.last_job_failure, before.job_attempt, after.waiting_for));
}

void tell_taken_back(const Teller& teller, const Step& step, const BlueGreenStatus& before) {
  teller.count("openbao_bluegreen_rollbacks_total");
  teller.audit("RollbackInitiated", with_reason(versions(before), step.reason));
  teller.warn("RollbackStarted",
              fmt::format("The upgrade to {} is being rolled back: {}: {}",
                          shown(before, Side::Green),
                          step.reason,
                          abridged(step.message, 220)));
}

void tell_failed(const Teller& teller, const Step& step, const BlueGreenStatus& status) {
  teller.count("openbao_upgrade_failure_total", {kStrategy});
  teller.audit("UpgradeFailed", with_reason(versions(status), step.reason));
  teller.warn("UpgradeFailed", step.reason + ": " + step.message);
}

void tell_given_up(const Teller& teller, const Step& step, const BlueGreenStatus& before) {
  if (before.rollback_started_at) {
    teller.audit("RollbackCompleted", with_reason(versions(before), step.reason));
    teller.event("RollbackCompleted",
                 fmt::format("The servers of {} are gone; those of {} serve as before.",
                             shown(before, Side::Green),
                             shown(before, Side::Blue)));
  }
  tell_failed(teller, step, before);
}

void tell_done(const Teller& teller,
               const BlueGreenStatus& before,
               const BlueGreenStatus& after,
               WallTime now) {
  auto fields = versions(before);
  fields.push_back({"elections", std::to_string(before.elections)});
  teller.count("openbao_upgrade_success_total", {kStrategy});
  teller.audit("UpgradeCompleted", std::move(fields));
  std::string held;
  if (!after.retired.empty()) {
    const auto& retired = after.retired.back();
    held = retired.delete_after
               ? fmt::format(" The volumes of {} are kept for {}.",
                             shown(before, Side::Blue),
                             phased::shown_time(std::chrono::duration_cast<std::chrono::seconds>(
                                 *retired.delete_after - retired.retired_at)))
               : fmt::format(" The volumes of {} are kept until a person deletes them.",
                             shown(before, Side::Blue));
  }
  teller.event("UpgradeComplete",
               fmt::format("Only the servers of {} serve now. Elections: {}.{}{}",
                           shown(before, Side::Green),
                           before.elections,
                           held,
                           upgrade::earlier_data(before.snapshot)));
  teller.observe("openbao_upgrade_duration_seconds",
                 {before.blue.version, before.green.version},
                 now - before.started_at);
}

void tell_break_glass(const Teller& teller, const Record& before, const Record& after) {
  const bool was = before.break_glass && before.break_glass->active;
  const bool is = after.break_glass && after.break_glass->active;
  if (was == is) {
    return;
  }
  const api::BreakGlass& glass = *after.break_glass;
  const Reason type = is ? Reason("BreakGlassEntered") : Reason("BreakGlassAcknowledged");
  teller.audit(type, {{"reason", glass.reason}, {"job", status_of(before).last_job_failure}});
  if (is) {
    teller.warn(
        type,
        fmt::format(
            "{}: {} Follow status.breakGlass.steps.", glass.reason, as_sentence(glass.message)));
  } else {
    teller.event(type, "A person let the operator go on.");
  }
}

void tell_note(const Teller& teller, const Step& step) {
  switch (step.note) {
    case Note::ApprovePromotion:
      teller.audit("BlueGreenPromotionApproved");
      teller.event("BlueGreenPromotionApproved", step.message);
      break;
    case Note::RefuseRollback:
      teller.warn("RollbackRefused", step.message);
      break;
    case Note::AcknowledgeRequests:
      teller.event("UpgradeRequestAcknowledged", step.message);
      break;
    case Note::Retry:
      teller.event("UpgradeRetryAccepted", step.message);
      break;
    case Note::RefuseAck:
      teller.warn("BreakGlassAckRefused", step.message);
      break;
    case Note::SwitchTraffic:
      teller.event("TrafficSwitched", step.message);
      break;
    case Note::LoseHook:
      teller.warn("ValidationHookUnknown", step.message);
      break;
    case Note::FinishHook:
      step.succeeded ? teller.event("ValidationHookSucceeded", step.message)
                     : teller.warn("ValidationHookFailed", step.message);
      break;
    default:
      break;
  }
}

/// The wait for a person begins.
bool enters_hold(const BlueGreenStatus& before, const BlueGreenStatus& after) {
  constexpr Reason kHold = "AwaitingPromotion";
  return after.waiting_reason == kHold && before.waiting_reason != kHold;
}

}  // namespace

void tell(const Teller& teller,
          const Step& step,
          const Record& before,
          const Record& after,
          const Observation& seen) {
  const BlueGreenStatus& was = status_of(before);
  const BlueGreenStatus& is = status_of(after);
  upgrade::tell_lock_taken(teller, before.lock, after.lock);
  upgrade::tell_overridden(teller, was.checks, is.checks);
  const bool replaces = replaces_volumes(was) || replaces_volumes(is);
  if (replaces) {
    tell_replacement(teller, step, was, is);
  } else if (!is_active(before) && is_active(after)) {
    tell_begun(teller, is);
  }
  if (is_active(before) && is_active(after)) {
    upgrade::tell_snapshot(teller, was.snapshot, is.snapshot, seen.snapshot);
  }
  tell_failed_job(teller, was, is);
  tell_break_glass(teller, before, after);
  if (enters_hold(was, is)) {
    teller.audit("BlueGreenHoldEntered");
    teller.event("BlueGreenHoldEntered", is.waiting_for);
  }
  switch (replaces && step.kind != Step::Kind::Note ? Step::Kind::Idle : step.kind) {
    case Step::Kind::Note:
      tell_note(teller, step);
      break;
    case Step::Kind::Fail:
      tell_failed(teller, step, was);
      break;
    case Step::Kind::TakeBack:
      tell_taken_back(teller, step, was);
      break;
    case Step::Kind::GiveUp:
      tell_given_up(teller, step, was);
      break;
    case Step::Kind::Done:
      tell_done(teller, was, is, seen.now);
      break;
    default:
      break;
  }
  tell_phase(teller, was, is);
  upgrade::tell_lock_released(teller, before.lock, after.lock);
}

void measure(const Teller& teller, const Record& record, const Observation& seen, bool completed) {
  const BlueGreenStatus& status = status_of(record);
  const bool active = is_active(record) && !replaces_volumes(status);
  const bool stands = (active && status.failure) || status.failed_target;
  teller.set("openbao_upgrade_status", completed ? 2 : stands ? 3 : active ? 1 : 0);
  teller.set("openbao_upgrade_in_progress", active && !status.failure ? 1 : 0);
  teller.set("openbao_upgrade_pods_total", active ? status.green.replicas : 0);
  teller.set("openbao_upgrade_pods_completed",
             active ? Mesh(status, seen).caught_up(Side::Green) : 0);
  teller.set("openbao_break_glass_active",
             record.break_glass && record.break_glass->active ? 1 : 0);
  for (const auto& row : phases()) {
    const bool is_on = is_active(record) && status.phase == row.phase;
    teller.set("openbao_bluegreen_phase",
               is_on ? std::optional(1.0) : std::nullopt,
               {std::string(api::to_string(row.phase))});
  }
}

}  // namespace baokeeper::operations::blue_green
