#include "cluster_status.hpp"

#include "baokeeper/api/status_tables.hpp"
#include "baokeeper/base/duration.hpp"

namespace baokeeper::plugin {

ClusterStatus read_status(const kube::Object& cluster) {
  const auto& key = schema::kStatus;
  const kube::Object& from = object_at(cluster, schema::kOpenBaoCluster.status);
  MemberTable table = MemberTable::reader(from);
  ClusterStatus status;
  table.add_group(key.release, status.release, api::describe);
  table.add_group(key.operationLock, status.lock, api::describe);
  table.add_group(key.upgradeCheck, status.trial, api::describe);
  table.add_group(key.blueGreen, status.blue_green, api::describe);
  table.add_group(key.breakGlass, status.break_glass, api::describe);
  table.add_group(key.moveIn, status.move_in, api::describe);
  table.add_group(key.backup, status.backup, api::describe);
  table.add_group(key.recovery, status.recovery, api::describe);
  table.add(key.standby, status.standby);
  table.add(key.rehearsal, status.rehearsal);
  if (const auto* upgrade = at(from, key.upgrade).if_object()) {
    status.upgrade = MemberTable::read<api::UpgradeStatus>(*upgrade);
  }
  status.upgrade_phase = text_at(from, key.upgrade.phase);
  status.blue_green_phase = text_at(from, key.blueGreen.phase);
  status.move_in_phase = text_at(from, key.moveIn.phase);
  return status;
}

std::string time_text(std::optional<api::WallTime> time) {
  return time && *time != api::WallTime{} ? format_rfc3339(*time) : "";
}

}  // namespace baokeeper::plugin
