// One run of a story, with a second process at each chosen point: there that point is spoiled, and
// the process plays the story to its end and reports. What came before a point is so played once,
// not once for each point. Lifetime: a local of a test; alone in its process, which has no other
// thread.
#pragma once

#include "fault/spoil.hpp"

#include <string>
#include <vector>

namespace baokeeper::fault {

class Branches {
 public:
  Branches(std::string story, Sample sample) : story_(std::move(story)), sample_(sample) {}
  Branches(const Branches&) = delete;

  /// Spoiler::branch. True in the new process; the other one gets false once that one has ended.
  bool begin(const Spoil& spoil);

  /// Whether this is the process of a point.
  bool is_branch() const { return report_ != -1; }
  [[noreturn]] void end(const std::string& report) const;

  struct Visit {
    Spoil spoil;
    int status = 0;  // as waitpid gives it
    std::string report;
  };
  const std::vector<Visit>& visits() const { return visits_; }
  /// How many points the story has, visited or not.
  std::size_t points() const { return points_; }

 private:
  std::string story_;
  Sample sample_;
  std::size_t points_ = 0;
  std::vector<Visit> visits_;
  int report_ = -1;  // of the process of a point
};

}  // namespace baokeeper::fault
