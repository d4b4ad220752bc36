// What a decision asks for: one thing, to be performed and then written into the record. Values.
//
// The loop: observe, decide, perform, persist next_status() where it differs, wait. What must be
// known before an effect is a Note of its own, persisted in a turn of the loop before the effect.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/enum_names.hpp"
#include "baokeeper/base/error.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/servers/quorum.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::upgrade {

/// Effects. Those marked * are nothing but the status that next_status() writes: rendering follows.
BOOST_DEFINE_ENUM_CLASS(
    Act,
    AcquireLock,        // read live, lock::acquire(), write; with it the upgrade begins *
    CreatePullPod,      // `node`
    DeletePullPods,     // all of this cluster
    CreateSnapshotJob,  // of record.upgrade->snapshot
    DeleteSnapshotJob,  // and its pod; with `reason`: that attempt failed with it
    CreateStepDownJob,  // `ordinal`; live check first that this server leads, else Refused
    DeleteStepDownJob,  // `ordinal`; and its pod, so that it cannot act later
    StepDown,           // `ordinal`: asked by the operator itself
    AcceptRelease,      // *
    MendImage,          // `ordinal`: its image alone, which it could not get; no step of the walk
    PatchPodInPlace,    // `ordinal`: image and controller-revision-hash, of the pod with that UID
    LowerPartition,     // `partition`; raises it too, on the way back *
    DeletePod,          // `ordinal`, with UID
    LookAgain,          // past the watches, before time is called over; answers are in the store
    MakeCommit,         // for `ordinal`: any write at the leader; its index is the outcome
    ReleaseLock         // *
)

/// Decisions without an effect. They are persisted before anything that relies on them.
BOOST_DEFINE_ENUM_CLASS(
    Note,
    BeginSnapshot,   // seen.next_snapshot: one attempt more
    FinishSnapshot,  // the report of seen.snapshot is right
    FailSnapshot,    // `reason`, `message`; counts as an attempt also where no Job was made
    BeginStepDown,   // `ordinal`; the attempt's number is in the Job's name
    FinishStepDown,
    CompletePod,  // `ordinal` is back
    FallBack,     // replace pods from now on; message says why
    Pause,
    Resume,
    Retry,             // a person asked to try again: a new attempt from Preflight
    AcknowledgeRetry,  // a retry that has nothing to do
    Abandon            // nothing was touched, and spec is as the servers are
)

BOOST_DEFINE_ENUM_CLASS(StepKind, Idle, Act, Advance, Note, Wait, Fail, Retarget, Done)

struct Step {
  using Kind = StepKind;
  Kind kind = Kind::Idle;
  upgrade::Act act{};
  upgrade::Note note{};
  api::UpgradePhase phase{};  // Advance: the next row
  int ordinal = -1;
  int partition = -1;
  std::string node;
  std::string image;     // PatchPodInPlace, MendImage: to this image
  std::string revision;  // PatchPodInPlace: and this controller-revision-hash
  Reason reason;
  std::string message;                    // a sentence for people; stable while nothing changes
  std::optional<api::WallTime> until;     // Wait: look again then, if nothing happens before
  std::vector<api::UpgradeCheck> checks;  // of a run of the pre-flight
  std::optional<api::UpgradeMode> mode;   // Advance to Pods
  std::string announce;                   // an Event before the step: a door closes, or we hurry

  std::optional<servers::Permit> permit{};  // of what takes a server down: through_gate()

  bool operator==(const Step&) const = default;
};

std::string_view to_string(Act act);
std::string_view to_string(Note note);
std::string_view to_string(Step::Kind kind);

/// An act that did not succeed, with the words of whoever refused it.
std::string told(const Step& step, std::string_view why);

/// Equal for two steps that do the same to the same pod or node. REQUIRES: the step is an act.
std::string action_key(const Step& step);

Step idle();
Step act(Act what, std::string message = {});
Step act_on(Act what, int ordinal, std::string message = {});
Step note(Note what, int ordinal = -1, std::string message = {});
Step advance(api::UpgradePhase to);
Step wait(Reason reason, std::string message);
inline Step wait(const servers::Trouble& why) { return wait(why.reason, why.message); }
Step fail(Reason reason, std::string message);

}  // namespace baokeeper::operations::upgrade
