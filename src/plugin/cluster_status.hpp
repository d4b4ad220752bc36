// The operations in the status of an OpenBaoCluster, read into the operator's own structs. The
// plugin may be older than the operator, or see the status of another one. So it reads incomplete
// blocks too, and keeps the phases as they are written. Pure.
#pragma once

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/rehearsal/rehearsal.hpp"

#include <optional>
#include <string>

namespace baokeeper::plugin {

/// A block that is absent reads as a struct with default values.
struct ClusterStatus {
  api::Release release;
  api::OperationLock lock;
  std::optional<api::UpgradeStatus> upgrade;
  api::UpgradeTrial trial;
  api::BlueGreenStatus blue_green;
  api::BreakGlass break_glass;
  api::MoveInStatus move_in;
  api::BackupStatus backup;
  api::RecoveryStatus recovery;
  std::optional<api::StandbyStatus> standby;
  std::optional<api::RehearsalStatus> rehearsal;

  // For display, because the enums of the structs hold only the phases of this release.
  std::string upgrade_phase;
  std::string blue_green_phase;
  std::string move_in_phase;

  /// Also true in a phase that this release does not know.
  bool in_blue_green() const { return blue_green.phase != api::BlueGreenPhase::Idle; }
};

ClusterStatus read_status(const kube::Object& cluster);

/// RFC 3339, or "" for a time that is not set.
std::string time_text(std::optional<api::WallTime> time);

}  // namespace baokeeper::plugin
