// What a decision asks for: one thing, to be performed and then written into the record. Values.
//
// The loop: observe, decide, perform, persist next_status() where it differs, wait. What must be
// known before an effect is a Note of its own, persisted in a turn of the loop before the effect.
#pragma once

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/base/enum_names.hpp"
#include "baokeeper/servers/judge.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::blue_green {

using api::Side;

/// Effects. Those marked * are nothing but the status that next_status() writes: rendering follows.
/// Each may be repeated: its answer can be lost.
BOOST_DEFINE_ENUM_CLASS(
    Act,
    AcquireLock,        // read live, lock::acquire(), write; with it an upgrade begins *
    ReleaseLock,        // *
    LookAgain,          // past the watches; answers are in the store
    MakeCommit,         // any write at the leader; its index is what servers must pass
    CreateSnapshotJob,  // of status.snapshot
    DeleteSnapshotJob,  // and its pod; with `reason`: that attempt failed with it
    CreateJob,          // of status.job and its attempt
    DeleteJob,          // Done when Job and pod are gone, so that it cannot act later
    CreateHookJob,      // of the receipt; Refused only where it certainly was not made
    DeleteWorkload,  // StatefulSet of `side`, with UID and resourceVersion. Live check before: the
                     // leader's configuration names no server of that side, else Refused
    DeleteVolumes,   // of `revision`: only with proof of ownership, never while a pod could use it.
                     // Live check before as for DeleteWorkload
    FillLog,         // empty entries in the leader's Raft log, `entries` at most
    DeleteClaim,     // of the single server that gets a new one, and only with the UID noted
    DeletePod,       // `ordinal` of `side`; `permanent`: without waiting for its node
    EnterBreakGlass  // draws the nonce from the system's random source *
)

/// Decisions without an effect. They are persisted before anything that relies on them.
BOOST_DEFINE_ENUM_CLASS(
    Note,
    BeginSnapshot,     // seen.next_snapshot: one attempt more
    FinishSnapshot,    // the report of seen.snapshot is right
    FailSnapshot,      // `reason`, `message`
    BeginJob,          // `action`: one attempt more; its number is in the Job's name
    FinishJob,         // it has succeeded; another follows if its work is undone
    FailJob,           // `message`; `permanent` where more attempts are of no use
    Synced,            // every Green server is caught up
    Unsynced,          // one is not any more
    PrepareHook,       // the Job's name and the hash of the hook
    CommitHook,        // the Job may exist from now on
    RecordHook,        // its UID
    FinishHook,        // `succeeded`
    LoseHook,          // it may have run, and is not there
    Announce,          // that after the next step there is no way back
    ApprovePromotion,  // requests.promote, while it waits for it
    SwitchTraffic,     // to `side` *
    BeginRemoval,      // of `side`: its StatefulSet is rendered no more *
    LogFilled,         // the leader has enough entries to drop the first ones
    IgnoreRequest,     // spec.storage.replace came with the cluster
    Pause,             // stops the clock of the phase
    Resume,
    Retry,                  // a person asked to try again
    AcknowledgeRequests,    // requests that have nothing to do here; message says why
    RefuseRollback,         // past the point of no return; message says what is left
    ForgetTarget,           // spec asks for another than the one that failed
    ForgetRetired,          // volumes of `revision` are gone
    AcknowledgeBreakGlass,  // spec.breakGlassAck equals the nonce
    RefuseAck               // it does not; answered once for a value
)

BOOST_DEFINE_ENUM_CLASS(StepKind,
                        Idle,
                        Act,
                        Advance,  // to `phase`
                        Note,
                        Wait,      // for `reason`
                        Fail,      // stands where it is, until a person asks
                        TakeBack,  // to `phase`: RollingBack or RollbackCleanup, with `reason`
                        GiveUp,    // nothing of Green is left: Idle, and the target is remembered
                        Done       // Green is Blue now
)

struct Step {
  using Kind = StepKind;
  Kind kind = Kind::Idle;
  blue_green::Act act{};
  blue_green::Note note{};
  api::BlueGreenPhase phase{};
  Side side{};
  api::MeshAction action{};
  int ordinal = -1;  // MakeCommit: of `side`
  std::string revision;
  std::string uid;   // RecordHook: of the Job
  int replicas = 0;  // DeleteVolumes: of ordinals below it
  std::uint64_t entries = 0;
  bool replaces = false;  // AcquireLock: a replacement of volumes begins, not an upgrade
  bool permanent = false;
  bool succeeded = false;
  Reason reason;
  std::string message;                    // a sentence for people; stable while nothing changes
  std::optional<api::WallTime> until;     // Wait: look again then, if nothing happens before
  std::vector<api::UpgradeCheck> checks;  // of a run of the pre-flight
  std::vector<std::string> steps;         // EnterBreakGlass: what a person has to do
  std::string announce;                   // an Event before the step

  bool operator==(const Step&) const = default;
};

std::string_view to_string(Act act);
std::string_view to_string(Note note);
std::string_view to_string(Step::Kind kind);

Step idle();
Step act(Act what, std::string message = {});
Step note(Note what, std::string message = {});
Step advance(api::BlueGreenPhase to);
Step wait(Reason reason, std::string message);
inline Step wait(const servers::Trouble& why) { return wait(why.reason, why.message); }
Step fail(Reason reason, std::string message);

}  // namespace baokeeper::operations::blue_green
