// The commands of stories about which clusters the operator looks after, beside those of the Stage.
// Lifetime: a member of the Stage.
#pragma once

#include "scenario/world.hpp"

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

class WatchCommands {
 public:
  explicit WatchCommands(Stage& stage) : stage_(stage) {}

  /// Performs `name`, or gives nothing where it is no command of these.
  std::optional<std::string> perform(const std::string& name, std::istringstream& arguments);

 private:
  using Arguments = std::istringstream;

  std::string watch(Arguments& arguments);
  std::string late_watches(Arguments& arguments);
  std::string create_in(Arguments& arguments);
  std::string clusters(Arguments& arguments);

  Stage& stage_;
};

}  // namespace baokeeper::scenario
