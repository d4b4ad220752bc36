// One action that is asked for in the middle of something else. It watches the API server, and
// holds what the operator does against the table of what waits for what.
// Lifetime: the desk outlives it. Reactor thread only.
#pragma once

#include "fault/desk.hpp"
#include "fault/operations.hpp"
#include "fault/oracle.hpp"

#include <memory>
#include <optional>
#include <string>

namespace baokeeper::fault {

class Crossing {
 public:
  Crossing(Desk& desk, api::Action action);
  Crossing(const Crossing&) = delete;
  Crossing& operator=(const Crossing&) = delete;

  void ask();
  /// After the cluster has settled.
  void judge(Complaints& complaints) const;

 private:
  void see(const sim::Change& change);
  void note_blocker();

  Desk& desk_;
  api::Action action_;
  Request request_;
  std::optional<api::Blocker> blocker_;  // before the change that is being looked at
  async::TimePoint blocked_since_{};
  bool was_refused_ = false;     // at any time
  bool stayed_refused_ = false;  // for the first seconds, in which the operator has to answer
  bool has_begun_ = false;
  std::string begun_in_spite_of_;
  std::shared_ptr<sim::Store::Observer> observer_;
};

}  // namespace baokeeper::fault
