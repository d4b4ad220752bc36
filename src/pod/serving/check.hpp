// One thing that the watchdog finds out again and again, each time in a child process: a write to a
// disk that hangs cannot be interrupted, and the watchdog has to go on. At most one child is
// under way. REQUIRES: SIGCHLD is ignored, or the caller reaps all children.
#pragma once

#include "../descriptor.hpp"
#include "decide_serving.hpp"

#include <functional>
#include <optional>
#include <string>

namespace baokeeper::pod {

/// All times are the machine's uptime.
class Check {
 public:
  /// Runs `work` unless a child is under way, or the last one began less than `period` ago.
  void repeat(Elapsed now, Elapsed period, const std::function<std::string()>& work);
  /// What `work` gave, once its child has ended. "" of one that crashed.
  std::optional<std::string> collect(Elapsed now);

  /// Runs `work` once, and waits for it. "" if it takes longer.
  static std::string within(Elapsed patience, const std::function<std::string()>& work);

  /// How long the child has been under way; zero where none is.
  Elapsed waiting(Elapsed now) const { return result_ ? now - began_ : Elapsed{}; }
  /// Whether the last child ended a moment ago, and was quick.
  bool was_prompt(Elapsed now) const;

 private:
  Descriptor result_;
  std::string text_;
  Elapsed began_{};
  Elapsed last_began_{};  // of the last child that ended
  Elapsed last_took_{};
};

}  // namespace baokeeper::pod
