// What a decision about backups asks for: one thing, to be performed and then written into the
// record. Values.
#pragma once

#include "baokeeper/api/backup.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/schedule/time_zone.hpp"

#include <optional>
#include <string>

namespace baokeeper::operations::backup {

using api::WallTime;

enum class Act {
  Begin,      // read the lock live, take it, and store `active`: the backup's window is used up
  CreateJob,  // of record.backup.active
  DeleteJob,  // it will not start: `reason`, `message`; then as Fail
};

struct Step {
  enum class Kind {
    Idle,      // nothing to do until something changes, or `until`
    Wait,      // for the Job
    Blocked,   // one is due, and something is in its way
    Unblock,   // the Job of the snapshot before an upgrade is not stuck any more
    Schedule,  // keep `window` and `hash`; a window that was given up is in `missed`
    Act,
    Retarget,  // spec.backup.target has changed before the Job was made
    Succeed,   // the Job's report is right
    Fail,      // `reason`, `message`
    Forget,    // spec.backup is gone: what was waited for is not any more
    Release,   // the lock is ours, and no backup runs
  };
  Kind kind = Kind::Idle;
  backup::Act act{};
  Reason reason;
  std::string message;  // a sentence
  std::optional<WallTime> until;
  bool stuck = false;  // Wait: the Job has not started for long enough to tell people
  std::optional<schedule::Instant> window;  // Schedule; Begin: the one after this backup's
  std::optional<schedule::Instant> missed;  // Schedule
  std::string hash;                         // Schedule, Begin: of the schedule
  std::optional<api::ActiveBackup> active;  // Begin
  WallTime scheduled{};                     // Begin: the window that is used
  std::string trigger;                      // Begin: the annotation's value that is acted on

  bool operator==(const Step&) const = default;
};

}  // namespace baokeeper::operations::backup
