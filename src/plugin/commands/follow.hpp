// Staying until an operation has ended. What counts as an end is decided from the cluster's object
// alone; the loop around it only reads, prints what is new, and waits.
#pragma once

#include "../view.hpp"
#include "../world.hpp"

#include <functional>
#include <string>

namespace baokeeper::plugin {

struct Progress {
  enum class End { NotYet, Well, Badly };
  End end = End::NotYet;
  std::string words;  // what goes on, or how it ended
  std::string next;   // what to do after a bad end
  /// If status.problems has one of these, its ways out take the place of `next`.
  std::vector<Reason> about{};
};

using Judge = std::function<Progress(const kube::Object& cluster, Time now)>;

/// Nothing goes on any more: everything that spec asks for is there, or a person is needed.
Progress judge_settled(const kube::Object& cluster, Time now, const std::string& flags);

/// Reads the cluster every two seconds until `judge` sees an end, or --timeout has passed.
int follow(World& world, const Request& request, const std::string& name, const Judge& judge);

/// What follow() takes for --timeout; an error names the flag.
Result<std::chrono::seconds> timeout_of(const Request& request);

}  // namespace baokeeper::plugin
