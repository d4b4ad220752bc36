// Members that status.blueGreen and status.moveIn have in common, because a move has the phases of
// a blue-green upgrade.
#pragma once

#include "../member_codec.hpp"

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/status_tables.hpp"

namespace baokeeper::api {

inline constexpr std::pair<std::string_view, WayBack> kWaysBack[] = {
    {"Open", WayBack::Open},
    {"Closed", WayBack::Closed},
};

/// Nothing for a name that no phase has.
std::optional<BlueGreenPhase> find_phase(std::string_view name);

template <class Keys, class Status>
void describe_phase_members(MemberTable& table, const Keys& key, Status& status) {
  table.add(key.operationID, status.operation_id);
  table.add(key.startTime, status.phase_started_at);
  table.default_to(status.started_at, status.phase_started_at);
  table.add(key.startedAt, status.started_at);
  table.add(key.pausedSeconds, status.paused);
  table.add(key.pausedAt, status.paused_at);
  table.add(key.syncedSince, status.synced_since);
  table.add(key.promotionApprovedAt, status.promotion_approved_at);
  table.add_named(key.wayBack, status.way_back, kWaysBack, only_if(is_active(status)));
  table.add(key.elections, status.elections);
  table.add(key.leader, status.leader);
  table.add(key.waitingFor, status.waiting_for);
  table.add(key.waitingReason, status.waiting_reason);
  table.add(key.waitingSince, status.waiting_since);
  table.add(key.checks, status.checks);
  table.add(key.failure, status.failure);
}

}  // namespace baokeeper::api
