// Whom a fault of a life strikes. A line cannot name a pod, because pods get other names, so it
// says LEADER, FIRST or LAST (of the other servers) or NEWEST (the one that started last).
// NODE-OF-LEADER and so on are their nodes, and NODE-OF-JOB is that of a Job or a helper pod.
// Lifetime: the desk outlives it. Reactor thread only.
#pragma once

#include "fault/desk.hpp"

#include <memory>
#include <optional>
#include <string>

namespace baokeeper::fault {

class Victims {
 public:
  explicit Victims(Desk& desk) : desk_(desk) {}

  /// The line with the names of pods and nodes; nothing if there is no such one now.
  std::optional<std::string> name_in(std::string line) const;
  /// False for a command from which no operator can save a cluster: it would destroy the last copy
  /// of a write, or take away a vote that the quorum needs.
  bool may_suffer(const std::string& command);
  /// The volume that the command fills, if it does.
  std::shared_ptr<sim::DataDirectory> filled_by(const std::string& command) const;
  /// Every server has all data again.
  void all_is_well() { has_lost_a_node_ = false; }

 private:
  std::string pod_called(const std::string& word) const;
  std::string node_of(const std::string& pod) const;
  bool has_copy_outside(const std::string& node) const;

  Desk& desk_;
  bool has_lost_a_node_ = false;  // with its volumes, which the simulated servers still hold
};

}  // namespace baokeeper::fault
