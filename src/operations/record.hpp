// All of a cluster's status that its operations read and write; what survives the operator. One
// apply of manager baokeeper-operations stores it whole, so that the lock, the accepted template
// and the progress of every operation can never disagree. Only one operation of a cluster is at
// work at a time (see include/baokeeper/operations/operations.hpp), so that nobody stores a record
// that another has changed meanwhile.
#pragma once

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/member_table.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations {

struct Record {
  std::optional<api::UpgradeStatus> upgrade;
  std::optional<api::OperationLock> lock;
  std::optional<api::Release> release;  // the accepted template
  std::string current_version;
  api::HandledRequests handled;  // status.upgradeRequests
  std::optional<api::BlueGreenStatus> blue_green;
  std::optional<api::BreakGlass> break_glass;
  api::BackupStatus backup;
  std::optional<api::MoveInStatus> move_in;
  std::optional<api::RecoveryStatus> recovery{};
  std::optional<api::StandbyStatus> standby{};
  /// The status of every other operation in api::kOperationKinds, as it is stored. Only that
  /// operation reads it, so it needs no member here.
  kube::Object others{};

  /// `block`: the member of status that the operation's row names.
  template <class Status>
  std::optional<Status> read(const schema::Block& block) const {
    return MemberTable::read_optional<Status>(at(others, block));
  }
  /// Nothing removes the block.
  template <class Status>
  void write(const schema::Block& block, const std::optional<Status>& status) {
    if (status) {
      put_at(others, block) = MemberTable::write(*status);
    } else {
      erase_at(others, block);
    }
  }

  bool operator==(const Record&) const = default;
};

/// Snapshots that retention must leave: one that a restore test reads, and the one taken before an
/// upgrade that has not ended.
std::vector<std::string> keys_in_use(const Record& record);

/// The version that runs where no upgrade is under way: what was accepted last. currentVersion
/// follows it a moment later. "" before a cluster's first servers.
std::string running_version(const Record& record);

/// Whether an upgrade, of either kind, has the lock.
bool upgrade_has_lock(const Record& record);
/// Lets go of the lock if an upgrade has it.
void release_upgrade_lock(Record& record);

Record record_of(const api::Cluster& cluster);

/// The members of status that the manager applies.
kube::Object to_fields(const Record& record);

}  // namespace baokeeper::operations
