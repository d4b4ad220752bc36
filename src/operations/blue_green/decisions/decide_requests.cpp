#include "decide_requests.hpp"

#include "decide.hpp"
#include "decide_phases.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;

bool goes_back(const BlueGreenStatus& status) {
  return status.phase == BlueGreenPhase::RollingBack ||
         status.phase == BlueGreenPhase::RollbackCleanup;
}

/// There is only one direction left.
bool is_past_return(const BlueGreenStatus& status, const Observation& seen) {
  return is_closed(status, seen) && !is_early(status, seen);
}

std::string what_is_left(const BlueGreenStatus& status) {
  if (replaces_volumes(status)) {
    return "The replacement cannot be rolled back, because the old servers have begun to leave. "
           "Let it end, and then edit spec.storage again.";
  }
  const std::string begun = status.removing == Side::Blue || !is_one_way(status)
                                ? std::string("the servers of Blue have begun to leave")
                                : fmt::format("a server of {} has led, and {} cannot use that data",
                                              status.green.version,
                                              status.blue.version);
  const std::string snapshot = status.snapshot && status.snapshot->completed_at
                                   ? fmt::format("restore snapshot {}", status.snapshot->key)
                                   : std::string("restore the last backup from before the upgrade");
  return fmt::format(
      "The upgrade cannot be rolled back: {}. Let it go on, or {} into a new cluster of {}, which "
      "loses every write since.",
      begun,
      snapshot,
      status.blue.version);
}

Step decide_rollback(const BlueGreenStatus& status, const Record& record, const Observation& seen) {
  if (status.phase > BlueGreenPhase::Rejoining) {
    return note(Note::RefuseRollback, "The server has its new volume already.");
  }
  if (goes_back(status)) {
    return note(Note::AcknowledgeRequests,
                fmt::format("The {} is already being rolled back.", run_name(status)));
  }
  if (is_past_return(status, seen)) {
    return note(Note::RefuseRollback, what_is_left(status));
  }
  return cancel(record, seen, "RollbackRequested", "A person asked for the rollback.");
}

}  // namespace

api::HandledRequests pending_requests(const Record& record, const Observation& seen) {
  return operations::pending_requests(seen.wish.requests, record.handled);
}

std::optional<Step> decide_requests(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const auto pending = pending_requests(record, seen);
  if (pending == api::HandledRequests{}) {
    return std::nullopt;
  }
  if (wants_rollback(pending)) {
    return decide_rollback(status, record, seen);
  }
  if (!pending.promote.empty() && is_holding(status, seen)) {
    return note(Note::ApprovePromotion, "A person approved the promotion.");
  }
  if (!pending.retry.empty() && status.failure) {
    return note(Note::Retry, "A retry was asked for.");
  }
  return note(
      Note::AcknowledgeRequests,
      fmt::format("In phase {} this request has no effect.", api::to_string(*status.phase)));
}

std::optional<Step> decide_drift(const Record& record, const Observation& seen) {
  const BlueGreenStatus& status = *record.blue_green;
  const bool same =
      seen.wish.version == status.green.version && seen.wish.image == status.green.image;
  if (same || goes_back(status) || is_past_return(status, seen)) {
    return std::nullopt;  // after this one the next upgrade goes there
  }
  return unwind(record,
                seen,
                "VersionMismatch",
                fmt::format("spec asks for {} ({}) now.", seen.wish.version, seen.wish.image));
}

Step decide_break_glass(const Record& record, const Observation& seen) {
  const api::BreakGlass& glass = *record.break_glass;
  if (!glass.nonce.empty() && seen.wish.ack == glass.nonce) {
    return note(Note::AcknowledgeBreakGlass, "A person let the operator go on.");
  }
  if (!seen.wish.ack.empty() && seen.wish.ack != glass.refused_ack) {
    return note(Note::RefuseAck,
                "spec.breakGlassAck is not the nonce in status.breakGlass, so the operator still "
                "waits. Copy the nonce from there.");
  }
  return wait("BreakGlassRequired", glass.message);
}

}  // namespace baokeeper::operations::blue_green
