#include "needs.hpp"

#include "decisions/preflight.hpp"
#include "mesh.hpp"

#include "baokeeper/api/activity/awaited_check.hpp"
#include "baokeeper/api/backup.hpp"

#include <algorithm>

namespace baokeeper::operations::blue_green {
namespace {

using api::BlueGreenPhase;
using api::BlueGreenStatus;

bool another_holds_lock(const Record& record) {
  return record.lock && record.lock->holder != api::kUpgradeHolder;
}

/// Volumes of a retired revision may have to go, for which what serves must be sound.
bool volumes_are_due(const BlueGreenStatus& status, WallTime now) {
  return std::any_of(status.retired.begin(), status.retired.end(), [&](const auto& retired) {
    return retired.delete_after && *retired.delete_after <= now;
  });
}

/// A snapshot may have to be begun.
bool may_begin_snapshot(const api::Cluster& cluster, const Record& record) {
  const auto phase = record.blue_green->phase;
  return (phase == BlueGreenPhase::Preflight || phase == BlueGreenPhase::Snapshot) &&
         !record.blue_green->failure && api::backup_spec(cluster) &&
         wish_of(cluster, {}).snapshot_first && !is_under_way(record.blue_green->snapshot);
}

}  // namespace

Needs needs_of(const api::Cluster& cluster, const Record& record, WallTime now) {
  Needs needs;
  needs.lock_holder = another_holds_lock(record);
  if (!record.blue_green || !record.blue_green->phase) {
    return needs;  // nothing was ever begun, or by somebody who knows more
  }
  const BlueGreenStatus& status = *record.blue_green;
  if (!is_active(status)) {
    const auto& failed = status.failed_target;
    needs.servers = volumes_are_due(status, now) ||
                    (failed && !api::awaited_check(failed->reason, status.checks).empty());
    return needs;
  }
  needs.servers = true;
  needs.checks = status.phase == BlueGreenPhase::Preflight && !replaces_volumes(status);
  needs.versions = needs.checks || (is_one_way(status) && status.way_back == api::WayBack::Open);
  needs.secrets = may_begin_snapshot(cluster, record);
  return needs;
}

}  // namespace baokeeper::operations::blue_green
