// The commands of stories about a cluster that moves in: the old servers, which are in no
// Kubernetes, and what the move says of itself. Lifetime: a member of the Stage.
#pragma once

#include "scenario/world.hpp"

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

class MoveCommands {
 public:
  explicit MoveCommands(Stage& stage) : stage_(stage) {}

  /// Performs `name`, or gives nothing where it is no command of these.
  std::optional<std::string> perform(const std::string& name, std::istringstream& arguments);

  /// until NAME moved PHASE|AwaitingPromotion|AwaitingRelease|over|back [LIMIT]
  std::string until(const std::string& name, std::istringstream& arguments);

 private:
  using Arguments = std::istringstream;

  std::string old_cluster(Arguments& arguments);
  std::string old_server(Arguments& arguments);
  std::string old_keys(Arguments& arguments);
  std::string old_data(Arguments& arguments);
  std::string old_leads(Arguments& arguments);
  std::string moving(Arguments& arguments);
  std::string raft(Arguments& arguments);
  std::string at_each_phase(Arguments& arguments);
  std::string state_of(const std::string& name);
  void start(int number);
  World& world();

  Stage& stage_;
  std::string version_;
  int servers_ = 0;
  bool by_people_ = false;  // people open the old servers
};

}  // namespace baokeeper::scenario
