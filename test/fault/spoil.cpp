#include "fault/spoil.hpp"

#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <sstream>

namespace baokeeper::fault {
namespace {

std::vector<KindOfSpoil> list_kinds() {
  using enum Spoil::Kind;
  std::vector<KindOfSpoil> all({
      {Crash, Place::Write, "crash after write"},
      {StaleLists, Place::Write, "stale lists after a crash after write"},
      {AnswerLost, Place::Write, "answer lost to write"},
      {Conflict, Place::Write, "409 to write"},
      {LeaseLost, Place::Write, "lease lost before write"},
      {ClockAhead, Place::Write, "clock jumps ahead at write"},
      {ClockBack, Place::Write, "clock jumps back at write"},
      {ClockFarAhead, Place::Write, "clock jumps an hour at write"},
      {Election, Place::Write, "election at write"},
      {Throttled, Place::Request, "429 to request"},
      {ServerError, Place::Request, "500 to request"},
      {EventDropped, Place::Event, "dropped event"},
      {BaoCrash, Place::Call, "crash after call"},
      {BaoAnswerLost, Place::Call, "answer lost to call"},
      {BaoHangs, Place::Question, "server hangs at question"},
      {BaoSaysNothing, Place::Question, "empty 200 to question"},
      {BaoRefuses, Place::Question, "server refuses question"},
      {AppliedAgain, Place::Person, "deleted and applied again at write"},
      {EarlierApplied, Place::Person, "deleted and earlier manifest applied at write"},
      {Velero, Place::Person, "restored by Velero at write"},
      {FieldRefused, Place::Person, "field refused at write"},
      {TakenBack, Place::Person, "edit taken back at write"},
      {Paused, Place::Person, "paused at write"},
      {SettingChanged, Place::Person, "setting changed at write"},
      {ReplicasChanged, Place::Person, "replicas changed at write"},
      {NodeDies, Place::Person, "node dies at write"},
      {NodeDrained, Place::Person, "node drained at write"},
      {Demoted, Place::Person, "server demoted at write"},
      {VolumeLost, Place::Person, "volume lost at write"},
      {SealAway, Place::Person, "seal away at write"},
      {ForeignAnswer, Place::Person, "foreign answer at write"},
  });
  for (const api::Action action : api::kAllActions) {
    all.push_back({asking_for(action),
                   Place::Crossing,
                   fmt::format("{} asked for at write", enum_name(action))});
  }
  return all;
}

}  // namespace

std::span<const KindOfSpoil> kinds() {
  static const std::vector<KindOfSpoil> all = list_kinds();
  return all;
}

Spoil::Kind asking_for(api::Action action) {
  return static_cast<Spoil::Kind>(static_cast<int>(Spoil::Kind::Asked) + static_cast<int>(action));
}

std::optional<api::Action> action_of(Spoil::Kind kind) {
  const int index = static_cast<int>(kind) - static_cast<int>(Spoil::Kind::Asked);
  return index < 0 ? std::nullopt : std::optional(static_cast<api::Action>(index));
}

std::string text_of(const Spoil& spoil) {
  const auto found = std::ranges::find(kinds(), spoil.kind, &KindOfSpoil::kind);
  return found == kinds().end() ? "nothing" : fmt::format("{} {}", found->words, spoil.point);
}

Spoil spoil_of(std::string_view text) {
  for (const auto& one : kinds()) {
    if (text.starts_with(one.words)) {
      const std::string number(text.substr(one.words.size()));
      return {one.kind, std::strtoul(number.c_str(), nullptr, 10)};
    }
  }
  return {};
}

bool Sample::has_kind(Spoil::Kind kind) const {
  const std::string text = text_of({kind, 0});
  std::istringstream alternatives(words);
  for (std::string one; std::getline(alternatives, one, '|');) {
    if (text.find(one) != std::string::npos) {
      return true;
    }
  }
  return words.empty();
}

bool Sample::has(std::string_view story, const Spoil& spoil) const {
  // Each story and kind begins somewhere else, so that short stories get their share.
  const std::string kind = text_of({spoil.kind, 0});
  const std::uint64_t first = fnv1a(kind, fnv1a(story)) >> 16U;
  return (first + seed + spoil.point) % stride == 0 && has_kind(spoil.kind);
}

std::uint64_t number_in(const char* variable, std::uint64_t otherwise) {
  const char* text = std::getenv(variable);
  return text == nullptr ? otherwise : std::strtoull(text, nullptr, 10);
}

Sample sample_from_environment() {
  const char* kind = std::getenv("BAOKEEPER_FAULT_KIND");
  return {std::max<std::size_t>(1, number_in("BAOKEEPER_FAULT_STRIDE", 1)),
          number_in("BAOKEEPER_FAULT_SEED", 0),
          kind == nullptr ? "" : kind};
}

Spoil point_from_environment() {
  const char* text = std::getenv("BAOKEEPER_FAULT_POINT");
  return text == nullptr ? Spoil{} : spoil_of(text);
}

}  // namespace baokeeper::fault
