// One run of a story, and what it left: the end state that every spoiled run of the same story must
// reach too.
#pragma once

#include "fault/branches.hpp"
#include "fault/spoiler.hpp"

#include <string>
#include <vector>

namespace baokeeper::fault {

/// The commands of a story, in order; its queries (show, servers, ...) are left out.
std::vector<std::string> commands_of(const std::string& path);

/// What a world costs that has come to rest: in one window, as long as a safety pass.
struct Rest {
  std::string writes;        // must be none
  std::size_t requests = 0;  // to the API server, watches included
  std::size_t bao_calls = 0;
  bool on_schedule = false;  // a backup was due in that window: nothing is known
};

struct Outcome {
  std::string state;       // see end_state.hpp
  std::string told;        // each command, what it gave, and the writes that it brought
  std::string hit;         // what was spoiled
  bool alive = false;      // an operator ran when that state was taken
  int tokens_at_risk = 0;  // see Spoiler
  Rest rest;
  std::vector<std::string> violations;
  int tokens_told_lost = 0;  // Events that say so, to a person
  bool key_at_risk = false;  // see seal_keys_kept: an operator ended meanwhile, or saw old lists
  bool elected_later_version = false;  // by the fault: no upgrade can be taken back after that
  int keys_told_lost = 0;              // Events that say so, to a person
  int requests_told_lost = 0;  // Events that say that a request which is sent once got no answer
  /// Of a run that is longer than the unspoiled one: its state when that one ends.
  std::string earlier_state;
};

/// How the process of a point tells its outcome, without `told`.
std::string packed(const Outcome& outcome);
Outcome unpacked_outcome(const std::string& text);

/// Runs the story, restarting a crashed operator at once; then lets a safety pass go by, and for a
/// dropped event the next list as well.
Outcome run_story(const std::vector<std::string>& commands, const Spoil& spoil);
/// The same without anything spoiled, but in the processes that begin on the way. Each of them
/// returns, too.
Outcome run_story(const std::vector<std::string>& commands, Branches& branches);

}  // namespace baokeeper::fault
