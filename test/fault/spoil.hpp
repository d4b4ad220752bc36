// What can go wrong in a story, at which points, and which of those points one run visits.
#pragma once

#include "baokeeper/api/activity/activity.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace baokeeper::fault {

/// What is counted to name a point. A read is only counted if an object has changed since the same
/// read was last counted: an operator that waits asks the same question thousands of times.
enum class Place {
  Write,     // of the operator to the API server
  Request,   // a write or a read
  Event,     // of any watch
  Call,      // that changes something in OpenBao
  Question,  // such a call or a read
  Person,    // a write as well; the story ends there, and person.hpp takes over
  Crossing,  // the same, and what the person asks for is an action of the table
};

struct Spoil {
  enum class Kind : int {
    Nothing,
    Crash,
    StaleLists,  // a crash, then half a minute of lists from before it
    AnswerLost,
    Conflict,
    LeaseLost,   // the write is on its way while another operator takes over, and arrives later
    ClockAhead,  // of the operator's node, by two minutes for half a minute
    ClockBack,
    ClockFarAhead,  // by an hour: what has a time limit rightly stops or is taken back
    Election,
    Throttled,
    ServerError,
    EventDropped,
    BaoCrash,
    BaoAnswerLost,
    BaoHangs,
    BaoSaysNothing,
    BaoRefuses,
    AppliedAgain,     // the cluster is deleted with Retain, and its manifest applied again
    EarlierApplied,   // the same with the manifest from before the story's last edit
    Velero,           // the namespace is lost, and comes back from a backup of its objects
    FieldRefused,     // one that no operation needs; it is corrected later
    TakenBack,        // the story's last edit
    Paused,           // and resumed later
    SettingChanged,   // one that restarts the servers
    ReplicasChanged,  // two servers more or fewer
    NodeDies,         // or is cut off; later it comes back or is replaced
    NodeDrained,
    Demoted,        // a voter, by hand
    VolumeLost,     // of one server
    SealAway,       // no server can start for some minutes
    ForeignAnswer,  // a quota, a proxy or a mesh answers in the place of servers
    Asked,          // it stays the last: a kind for each api::Action follows, see asking_for()
  };
  Kind kind = Kind::Nothing;
  std::size_t point = 0;  // from 1
};

struct KindOfSpoil {
  Spoil::Kind kind;
  Place place;
  std::string words;
};
std::span<const KindOfSpoil> kinds();

Spoil::Kind asking_for(api::Action action);
/// Nothing for a kind that asks for no action.
std::optional<api::Action> action_of(Spoil::Kind kind);

/// "crash after write 12", and back; Nothing for what is none.
std::string text_of(const Spoil& spoil);
Spoil spoil_of(std::string_view text);

/// Every `stride`-th point of each kind. `stride` seeds in a row visit each point exactly once.
struct Sample {
  std::size_t stride = 1;
  std::uint64_t seed = 0;
  std::string words{};  // only kinds whose words contain these; "|" separates alternatives

  bool has_kind(Spoil::Kind kind) const;
  bool has(std::string_view story, const Spoil& spoil) const;
};

/// The number in a variable of the environment.
std::uint64_t number_in(const char* variable, std::uint64_t otherwise);
/// BAOKEEPER_FAULT_STRIDE, _SEED and _KIND; without them every point. dev/test --deep sets the
/// first two.
Sample sample_from_environment();
/// BAOKEEPER_FAULT_POINT: only this one ("crash after write 12"), told command by command.
Spoil point_from_environment();

}  // namespace baokeeper::fault
