// Members that status.blueGreen and status.moveIn have in common, because a move has the phases of
// a blue-green upgrade.
#pragma once

#include "../member_codec.hpp"
#include "upgrade_parts.hpp"

#include "baokeeper/api/blue_green.hpp"

namespace baokeeper::api {

/// Nothing for a name that no phase has.
std::optional<BlueGreenPhase> find_phase(std::string_view name);

template <class Status>
void read_phase_members(Status& status, const Object& from) {
  status.operation_id = text(from, "operationID");
  status.phase_started_at = time(from, "startTime").value_or(WallTime{});
  status.started_at = time(from, "startedAt").value_or(status.phase_started_at);
  status.paused = std::chrono::seconds(count(from, "pausedSeconds"));
  status.paused_at = time(from, "pausedAt");
  status.synced_since = time(from, "syncedSince");
  status.promotion_approved_at = time(from, "promotionApprovedAt");
  status.way_back = text(from, "wayBack") == "Closed" ? WayBack::Closed : WayBack::Open;
  status.elections = small_count(from, "elections");
  status.leader = text(from, "leader");
  status.waiting_for = text(from, "waitingFor");
  status.waiting_reason = Reason::from_text(text(from, "waitingReason"));
  status.waiting_since = time(from, "waitingSince");
  status.checks = checks(from);
  status.failure = failure(from, "failure");
}

template <class Status>
void put_phase_members(Object& object, const Status& status) {
  put(object, "operationID", status.operation_id);
  put(object, "startTime", status.phase_started_at);
  put(object, "startedAt", status.started_at);
  put(object, "pausedSeconds", static_cast<std::int64_t>(status.paused.count()));
  put(object, "pausedAt", status.paused_at);
  put(object, "syncedSince", status.synced_since);
  put(object, "promotionApprovedAt", status.promotion_approved_at);
  if (is_active(status)) {
    object["wayBack"] = to_string(status.way_back);
  }
  put(object, "elections", status.elections);
  put(object, "leader", status.leader);
  put(object, "waitingFor", status.waiting_for);
  put(object, "waitingReason", status.waiting_reason);
  put(object, "waitingSince", status.waiting_since);
  put(object, status.checks);
  put(object, "failure", status.failure);
}

}  // namespace baokeeper::api
