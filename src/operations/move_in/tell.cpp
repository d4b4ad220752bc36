#include "tell.hpp"

#include "phases.hpp"

#include <fmt/format.h>

#include <array>

namespace baokeeper::operations::move_in {
namespace {

constexpr Reason kHolds[] = {"AwaitingPromotion", "AwaitingRelease"};

using api::BlueGreenPhase;
using api::MoveInStatus;

MoveInStatus status_of(const Record& record) { return record.move_in.value_or(MoveInStatus{}); }

void tell_note(const Teller& teller, const Step& step) {
  switch (step.note) {
    case Note::ApprovePromotion:
      teller.audit("MovePromotionApproved");
      teller.event("MovePromotionApproved", step.message);
      break;
    case Note::ApproveRelease:
      teller.audit("MoveReleaseApproved");
      teller.event("MoveReleaseApproved", step.message);
      break;
    case Note::HandOver:
      teller.audit("MoveHandedOver");
      teller.event("MoveHandedOver", step.message);
      break;
    case Note::UseOwnSeal:
      teller.audit("MoveOwnSeal");
      teller.event("MoveOwnSeal", step.message);
      break;
    case Note::TakeLeadBack:
      teller.warn("MoveLeadLost", step.message);
      break;
    case Note::RefuseRollback:
      teller.warn("RollbackRefused", step.message);
      break;
    case Note::AcknowledgeRequests:
      teller.warn("UpgradeRequestAcknowledged", step.message);
      break;
    default:
      break;
  }
}

}  // namespace

void tell(const Teller& teller, const Step& step, const Record& before, const Record& after) {
  const MoveInStatus was = status_of(before);
  const MoveInStatus is = status_of(after);
  if (!api::is_active(was) && api::is_active(is)) {
    teller.count("openbao_move_in_total");
    teller.audit("MoveStarted", {{"operation", is.operation_id}});
    teller.event(
        "MoveStarted",
        "The move from the servers in spec.moveFrom begins with checks; nothing changes yet.");
  }
  if (step.kind == Step::Kind::Note) {
    tell_note(teller, step);
  }
  if (step.kind == Step::Kind::Done) {
    teller.count("openbao_move_in_success_total");
    teller.observe("openbao_move_in_duration_seconds", {}, *is.completed_at - was.started_at);
    teller.audit("MoveCompleted", {{"elections", std::to_string(was.elections)}});
    teller.event("MoveCompleted", step.message);
  } else if (step.kind == Step::Kind::GiveUp) {
    teller.count("openbao_move_in_rollbacks_total");
    teller.audit("MoveTakenBack", {{"reason", step.reason}});
    teller.event("MoveTakenBack", step.message);
  } else if (was.phase != is.phase && api::is_active(was) && api::is_active(is)) {
    teller.audit("MovePhase", {{"phase", std::string(api::to_string(is.phase))}});
    teller.event("MovePhase",
                 fmt::format("{}: {}", api::to_string(is.phase), row_of(is.phase).sentence));
  }
  for (const Reason& hold : kHolds) {
    if (is.waiting_reason == hold && was.waiting_reason != hold) {
      teller.audit("MoveHoldEntered", {{"reason", hold}});
      teller.event(hold, is.waiting_for);
    }
  }
}

void measure(const Teller& teller, const Record& record) {
  const MoveInStatus status = status_of(record);
  const auto one_if = [](bool is_on) { return is_on ? std::optional(1.0) : std::nullopt; };
  for (const PhaseRow& row : phases()) {
    teller.set("openbao_move_in_phase",
               one_if(status.phase == row.phase),
               {std::string(api::to_string(row.phase))});
  }
  for (const Reason& hold : kHolds) {
    const bool waits = api::is_active(status) && status.waiting_reason == hold;
    teller.set("openbao_move_in_waiting", one_if(waits), {std::string(hold)});
  }
}

}  // namespace baokeeper::operations::move_in
