// What a decision about restore tests asks for: one thing, to be performed and then written into
// the record. Values.
#pragma once

#include "baokeeper/api/restore_test.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/schedule/time_zone.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::operations::drill {

using api::WallTime;

enum class Act {
  PlaceKey,       // a copy of the seal key, for the cluster that the restore will make
  CreateRestore,  // of record.backup.restore_test.active
  OwnKey,         // the copy goes with the restore from now on
  RemoveKey,
  RemoveRestore,  // with its cluster
};

struct Step {
  enum class Kind {
    Idle,      // nothing to do until something changes, or `until`
    Wait,      // for the restore
    Blocked,   // one is due, and something is in its way: `reason`, `message`
    Schedule,  // keep `window` and `hash`, and say again how the last one ended
    Begin,     // store `active`: the window, or the count of backups, is used up
    Act,
    Note,    // the restore exists: its UID
    Record,  // it has ended: `passed`, `reason`, `message`
    Clear,   // nothing is left of it
    Forget,  // spec.backup.restoreTest is gone: what was waited for is not any more
  };
  Kind kind = Kind::Idle;
  drill::Act act{};
  bool passed = false;
  Reason reason;
  std::string message;  // a sentence
  std::optional<WallTime> until;
  std::optional<schedule::Instant> window;       // Schedule; Begin: the one after this
  std::string hash;                              // Schedule, Begin: of the schedule
  std::optional<api::ActiveRestoreTest> active;  // Begin

  bool operator==(const Step&) const = default;
};

}  // namespace baokeeper::operations::drill
