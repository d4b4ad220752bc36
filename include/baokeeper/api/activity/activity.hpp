// What may happen to a cluster while something else is happening. A cluster is in any number of
// states, people and schedules ask for actions, and one table (src/api/activity/table.cpp) has an
// answer for each pair. Controllers, conditions and the plugin all ask it, so they cannot disagree.
// The registry at the end has a row for each operation. Pure.
//
// The table says only whether an action begins. Whether the quorum bears it, and who gets the lock,
// is decided by whoever acts.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/enum_names.hpp"

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

// Where several states stand in the way, the first one is reported. states.cpp says what each is.
BOOST_DEFINE_ENUM_CLASS(State,
                        Paused,
                        Fenced,
                        Restoring,
                        SwitchingOver,
                        Standby,
                        AwaitingSnapshot,
                        MovingVotes,
                        MovingIn,
                        OldServersVote,
                        Returning,
                        Starting,
                        Surveying,
                        Recovering,
                        HasStandby,
                        RollingChecks,
                        RollingUpgrade,
                        RollingStoppedMidway,
                        RollingStopped,
                        Replacing,
                        ReplacementStopped,
                        BlueGreenChecks,
                        BlueGreen,
                        BlueGreenWaits,
                        BlueGreenStopped,
                        ChangingSeal,
                        RotatingKey,
                        BackingUp,
                        Reserved,
                        TwoServers,
                        Shrinking,
                        SealPluginFirst,
                        RestartFirst,
                        RestoreFirst,
                        Rehearsing,
                        RehearsalStopped,
                        ReplacementDue)

// The columns of the table, in their order. table.cpp says what each is.
BOOST_DEFINE_ENUM_CLASS(Action,
                        Restart,
                        Repair,
                        Recreate,
                        StepDown,
                        Grow,
                        Shrink,
                        ChangeSeal,
                        Upgrade,
                        Backup,
                        RestoreTest,
                        Restore,
                        OneSecret,
                        Recover,
                        SwitchOver,
                        Configure,
                        ReplaceVolumes,
                        Rehearse,
                        Inspect)

inline constexpr auto kAllStates = enumerators<State>();
inline constexpr auto kAllActions = enumerators<Action>();

enum class Answer {
  Begins,
  Waits,    // it begins by itself when the state has ended
  Refused,  // a person has to change something, or to ask again
  WaitsUnlessForced,
  RefusedUnlessForced,
};

/// What the cluster's own object does not tell. Whoever does not know a member leaves it out.
struct Circumstances {
  std::optional<std::int64_t> servers{};  // of the StatefulSet; without it, those that are Ready
  bool restart_pending = false;           // some pod lacks the newest template
  bool audit_pending = false;             // some server lacks the devices of spec.audit
  std::string waiting_restore{};          // an OpenBaoRestore that has not taken the lock yet
  bool forced = false;                    // spec.force of a restore
  /// The asker takes the lock itself, or overrides it, and finds out whether its holder is gone.
  bool takes_lock = false;
  std::optional<State> own{};  // a state that the asker itself has brought about
};

struct Blocker {
  State state = State::Paused;
  bool refused = false;
  Reason reason;
  std::string what;    // ends a sentence about the cluster: "is paused"
  std::string advice;  // whole sentences; may be empty

  /// "The cluster is paused. Set spec.paused to false."
  std::string message() const;

  bool operator==(const Blocker&) const = default;
};

/// The only code that derives a state from spec and status.
bool is_in(State state, const Cluster& cluster, const Circumstances& known = {});
/// Whether any operation has status.operationLock.
bool is_locked(const Cluster& cluster);
/// Who has the lock, since when and why, in sentences.
std::string lock_message(const OperationLock& lock);

Answer answer(Action action, State state);
/// Why `action` does not begin now. A refusal is reported before a wait.
std::optional<Blocker> blocker(Action action,
                               const Cluster& cluster,
                               const Circumstances& known = {});
/// The same without the cost of a message.
bool is_blocked(Action action, const Cluster& cluster, const Circumstances& known = {});
/// What people are told of a cluster in this state.
Blocker report_of(State state, const Cluster& cluster, const Circumstances& known = {});

/// For the manual.
std::string_view meaning(State state);
std::string_view meaning(Action action);

struct OperationKind {
  std::string_view name;
  std::string_view page;  // below docs/
  /// Its member of the cluster's status, if it has one. Operations own it and store it with the
  /// lock. The plugin shows its `phase` and `waitingFor`.
  const schema::Block* status = nullptr;
  /// The members of that which are also written to the volumes, and come back when status is lost.
  std::array<const schema::Field*, 4> kept{};
  /// The cluster is not Ready while it is in this state.
  std::optional<State> busy{};
};

/// The registry. Operations run in this order. docs/architecture.md has the recipe for a new one.
inline constexpr auto kOperationKinds = std::to_array<OperationKind>({
    {.name = "standby",
     .page = "operations/standby.md",
     .status = &schema::kStatus.standby,
     .kept = {&schema::kStatus.standby.phase, &schema::kStatus.standby.peer},
     .busy = State::SwitchingOver},
    {.name = "recovery",
     .page = "recovery/from-a-survivor.md",
     .status = &schema::kStatus.recovery,
     .kept = {&schema::kStatus.recovery.generation},
     .busy = State::Recovering},
    // What moves and upgrades keep depends on their phase: workload/return/data_record.cpp.
    {.name = "move-in", .page = "operations/move-in.md", .status = &schema::kStatus.moveIn},
    {.name = "rehearsal",
     .page = "operations/rehearsal.md",
     .status = &schema::kStatus.rehearsal,
     .busy = State::Rehearsing},
    {.name = "rolling-upgrade",
     .page = "operations/rolling-upgrade.md",
     .status = &schema::kStatus.upgrade,
     .busy = State::RollingUpgrade},
    // A blue-green run carries it out, and has its status.
    {.name = "volumes", .page = "operations/volumes.md", .busy = State::Replacing},
    {.name = "blue-green",
     .page = "operations/blue-green.md",
     .status = &schema::kStatus.blueGreen,
     .busy = State::BlueGreen},
    {.name = "backup", .page = "operations/backup.md", .status = &schema::kStatus.backup},
    {.name = "restore", .page = "operations/restore.md"},
    {.name = "restore-test", .page = "operations/drills.md"},
    {.name = "upgrade-check",
     .page = "operations/rolling-upgrade.md",
     .status = &schema::kStatus.upgradeCheck},
    {.name = "backup-listing", .page = "operations/from-a-bucket.md"},
    {.name = "warnings", .page = "operations/warnings.md", .status = &schema::kStatus.warnings},
});

/// The first operation whose state `busy` the cluster is in, or null.
const OperationKind* busy_operation(const Cluster& cluster);

}  // namespace baokeeper::api
