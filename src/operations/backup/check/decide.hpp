// When the store of a cluster's backups is tested, and what status says of it. Pure and total.
//
// A test is a Job that writes a few bytes and looks for other data under the cluster's name. It is
// not a backup: a Secret that is renewed every hour would then push the nightly snapshots out. It
// changes nothing in OpenBao, so it takes no lock.
#pragma once

#include "../../snapshot/ask_snapshot.hpp"

#include "baokeeper/api/backup.hpp"

#include <optional>
#include <string>

namespace baokeeper::operations::store_check {

using api::WallTime;

/// What was last read of the target's Secret.
struct SecretState {
  std::string version;  // "" without a Secret
  std::optional<SecretTrouble> trouble;
};

struct Observation {
  std::string cluster;
  WallTime now{};
  WallTime since{};        // when the cluster was initialized, or found its volumes again
  bool wanted = false;     // the cluster takes backups here
  bool may_begin = false;  // it has a leader, and a backup would not have to wait
  bool restoring = false;
  std::optional<WallTime> upgrade_snapshot_at;  // when the upgrade under way stored its snapshot
  kube::Object target;
  std::string inputs;                 // a hash of all that the test depends on, but the Secret
  std::optional<SecretState> secret;  // nothing while it could not be read
  SnapshotJobReading job;             // of the test that runs
};

struct Step {
  enum class Act { None, CreateJob, DeleteJob };
  Act act = Act::None;
  api::BackupStatus next;  // once that is done
  std::optional<WallTime> until{};
};

Step decide(const api::BackupStatus& backup, const Observation& seen);

/// Status after a test that has failed.
api::BackupStatus failed(api::BackupStatus backup,
                         Reason reason,
                         std::string message,
                         WallTime now);
/// Takes over what a Job has found of other data, if it could look.
void note_survey(api::BackupStatus& backup, const job::SnapshotReport& report);

resources::SnapshotOrder order_of(const api::StoreCheck& check);

}  // namespace baokeeper::operations::store_check
