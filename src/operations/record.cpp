#include "record.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>

namespace baokeeper::operations {

std::vector<std::string> keys_in_use(const Record& record) {
  std::vector<std::string> keys;
  if (auto tested = record.backup.restore_test_key(); !tested.empty()) {
    keys.push_back(std::move(tested));
  }
  if (record.upgrade && record.upgrade->snapshot && record.upgrade->snapshot->completed_at) {
    keys.push_back(record.upgrade->snapshot->key);
  }
  if (record.blue_green && is_active(*record.blue_green) && record.blue_green->snapshot &&
      record.blue_green->snapshot->completed_at) {
    keys.push_back(record.blue_green->snapshot->key);
  }
  return keys;
}

std::string running_version(const Record& record) {
  const bool accepted = record.release && parse_version(record.release->version).ok();
  return accepted || (record.release && record.current_version.empty()) ? record.release->version
                                                                        : record.current_version;
}

bool upgrade_has_lock(const Record& record) {
  return record.lock && record.lock->operation == api::kUpgradeOperation &&
         record.lock->holder == api::kUpgradeHolder;
}

void release_upgrade_lock(Record& record) {
  if (upgrade_has_lock(record)) {
    record.lock.reset();
  }
}

static kube::Object other_blocks(const kube::Object& status) {
  const auto& key = schema::kStatus;
  const schema::Fields members{
      &key.upgrade, &key.blueGreen, &key.backup, &key.moveIn, &key.recovery, &key.standby};
  kube::Object blocks;
  for (const api::OperationKind& kind : api::kOperationKinds) {
    if (kind.status != nullptr && std::ranges::count(members, kind.status) == 0 &&
        !object_at(status, *kind.status).empty()) {
      put_at(blocks, *kind.status) = at(status, *kind.status);
    }
  }
  return blocks;
}

Record record_of(const api::Cluster& cluster) {
  return {api::upgrade_status(cluster),
          api::operation_lock(cluster),
          cluster.release(),
          cluster.current_version(),
          api::handled_requests(cluster),
          api::blue_green_status(cluster),
          api::break_glass(cluster),
          api::backup_status(cluster),
          api::move_in_status(cluster),
          api::recovery_status(cluster),
          api::standby_status(cluster),
          other_blocks(cluster.status)};
}

kube::Object to_fields(const Record& record) {
  kube::Object fields = record.others;
  if (record.release) {
    fields["release"] = api::to_json(*record.release);
  }
  if (record.lock) {
    fields["operationLock"] = api::to_json(*record.lock);
  }
  if (record.upgrade) {
    fields["upgrade"] = api::to_json(*record.upgrade);
  }
  if (record.blue_green) {
    fields["blueGreen"] = api::to_json(*record.blue_green);
  }
  if (record.break_glass) {
    fields["breakGlass"] = api::to_json(*record.break_glass);
  }
  if (record.move_in) {
    fields["moveIn"] = api::to_json(*record.move_in);
  }
  if (record.recovery) {
    fields["recovery"] = api::to_json(*record.recovery);
  }
  if (record.standby) {
    fields["standby"] = api::to_json(*record.standby);
  }
  kube::Object requests = api::to_json(record.handled);
  if (!requests.empty()) {
    fields["upgradeRequests"] = std::move(requests);
  }
  kube::Object backup = api::to_json(record.backup);
  if (!backup.empty()) {
    fields["backup"] = std::move(backup);
  }
  return fields;
}

}  // namespace baokeeper::operations
