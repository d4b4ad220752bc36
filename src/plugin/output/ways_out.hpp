// The ways out of status.problems, as words and as commands that work when they are pasted. What
// status says is only ever one quoted word of a command. Pure.
#pragma once

#include "baokeeper/api/diagnosis/diagnosis.hpp"

#include <string>

namespace baokeeper::plugin {

struct Instruction {
  std::string words;    // an order in lower case, without a full stop
  std::string command;  // "" where there is none
};

/// `flags`: as repeated_flags() gives them. The cluster's namespace is added if they name none.
Instruction step_for(const api::WayOut& way, const ObjectKey& cluster, const std::string& flags);

/// What follows "next:": each way with its command on a line of its own, and where to read more.
std::string ways_text(const api::RankedProblem& problem,
                      const ObjectKey& cluster,
                      const std::string& flags);

}  // namespace baokeeper::plugin
