// The commands of stories about two sets of servers: what a blue-green upgrade publishes in status,
// what it does to the servers meanwhile, and whom the Services select. Lifetime: a member of the
// Stage.
#pragma once

#include "scenario/world.hpp"

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

class ColourCommands {
 public:
  explicit ColourCommands(Stage& stage) : stage_(stage) {}

  /// Performs `name`, or gives nothing where it is no command of these.
  std::optional<std::string> perform(const std::string& name, std::istringstream& arguments);

  /// until NAME colours PHASE|begun|awaits|Failed|glass|over|given-up [LIMIT]: until the blue-green
  /// upgrade is in that phase, waits for a person to promote, has stopped, has broken the glass,
  /// has ended, or was taken back.
  std::string until(const std::string& name, std::istringstream& arguments);

 private:
  using Arguments = std::istringstream;

  std::string ask(Arguments& arguments);
  std::string acknowledge(Arguments& arguments);
  std::string colours(Arguments& arguments);
  std::string at_each_phase(Arguments& arguments);
  std::string state_of(const std::string& name);
  std::string blue_green(Arguments& arguments);
  std::string traffic(Arguments& arguments);
  std::string sets(Arguments& arguments);
  std::string peers(Arguments& arguments);
  std::string vote(Arguments& arguments);
  std::string rights(Arguments& arguments);
  std::string executor_role(Arguments& arguments);
  std::string bring_certificate(Arguments& arguments);
  std::string define(Arguments& arguments);
  std::string publish(Arguments& arguments);
  std::string replace(Arguments& arguments);
  std::string until_replaced(Arguments& arguments);
  std::string data_volumes(Arguments& arguments);
  std::string never_ends(Arguments& arguments);
  std::string sans(Arguments& arguments);
  World& world();

  Stage& stage_;
};

}  // namespace baokeeper::scenario
