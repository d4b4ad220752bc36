// What a decision about a move asks for: one thing, to be performed and then written into the
// record. Values.
#pragma once

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/base/reason.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::operations::move_in {

/// Effects. Each may be repeated: its answer can be lost. Those marked * are nothing but status.
enum class Act {
  AcquireLock,  // before votes move *
  ReleaseLock,  // *
  MakeCommit,   // at the leader; its index is what servers must pass
  MovePeers,    // `action`, as executor Jobs do it; a while, then the next look tells
  DeleteWorkload,
  DeleteVolumes,
  OpenServers,    // with the unseal keys of the old ones
  RestartServer,  // `ordinal`
};

/// Decisions without an effect.
enum class Note {
  Begin,
  Pause,
  Resume,
  Synced,
  Unsynced,
  ApprovePromotion,
  HandOver,        // one of ours leads, and only ours vote
  TakeLeadBack,    // that is not so any more
  ApproveRelease,  // of the old servers
  BeginRemoval,    // of ours
  Overdue,         // `reason`, `message`: the phase takes longer than it should
  AcknowledgeRequests,
  RefuseRollback,
  UseOwnSeal,  // the new servers restart with the seal in spec.unseal
};

struct Step {
  enum class Kind { Idle, Act, Note, Advance, Wait, TakeBack, GiveUp, Done };
  Kind kind = Kind::Idle;
  move_in::Act act{};
  move_in::Note note{};
  api::BlueGreenPhase phase{};
  std::string action;  // MovePeers: of `baokeeper job`
  Reason reason;
  std::string message;  // a sentence for people; stable while nothing changes
  std::vector<api::UpgradeCheck> checks;
  std::vector<api::OldServer> old_servers;  // Advance from the checks: who they are
  std::string seal;                         // ... and theirs
  std::string version;
  int ordinal = -1;

  bool operator==(const Step&) const = default;
};

inline Step act(Act what, std::string message = {}) {
  Step step;
  step.kind = Step::Kind::Act;
  step.act = what;
  step.message = std::move(message);
  return step;
}
inline Step note(Note what, std::string message = {}) {
  Step step;
  step.kind = Step::Kind::Note;
  step.note = what;
  step.message = std::move(message);
  return step;
}
inline Step advance(api::BlueGreenPhase to) {
  Step step;
  step.kind = Step::Kind::Advance;
  step.phase = to;
  return step;
}
inline Step wait(Reason reason, std::string message) {
  Step step;
  step.kind = Step::Kind::Wait;
  step.reason = std::move(reason);
  step.message = std::move(message);
  return step;
}
inline Step move_peers(std::string action, std::string message) {
  Step step = act(Act::MovePeers, std::move(message));
  step.action = std::move(action);
  return step;
}

}  // namespace baokeeper::operations::move_in
