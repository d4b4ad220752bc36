// One run of a story in which people act. At each chosen point a second process lets a person act,
// judges what follows and reports, while the first one goes on with the story.
#pragma once

#include "fault/person.hpp"
#include "fault/spoil.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace baokeeper::fault {

/// A moment after a write of the operator, with one thing that a person can do in it.
struct Chance {
  Spoil spoil;
  std::string phase;             // see phases.hpp
  std::size_t acknowledged = 0;  // writes of the client so far
  std::string situation{};       // see phases.hpp
};

struct Act {
  Chance chance;
  Verdict verdict;
  /// Complaints that also come when nobody acts at this point: the story itself has destroyed
  /// something, or asks for what cannot be. They are not in `verdict`.
  Complaints excused;
};

/// Whether a point that fails is played again without the act, to find what is excused.
enum class Excuses { None, Sought };

/// Plays in a copy of this process, so that this one is unchanged and outlives a crash.
Verdict verdict_of_copy(const std::function<Verdict()>& play);

/// Plays the story without any act, and lists what people could have done.
std::vector<Chance> chances_of(const std::vector<std::string>& commands);

/// Plays the story, and the acts that `chosen` says yes to. It ends early after `most` acts.
std::vector<Act> play_with_people(const std::vector<std::string>& commands,
                                  const std::function<bool(const Chance&)>& chosen,
                                  std::size_t most,
                                  Excuses excuses);

}  // namespace baokeeper::fault
