// The commands of stories that begin with a cluster of another operator. Lifetime: a member of the
// Stage.
#pragma once

#include "scenario/world.hpp"

#include <map>
#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

class TakenOverCommands {
 public:
  explicit TakenOverCommands(Stage& stage) : stage_(stage) {}

  /// Performs `name`, or gives nothing where it is no command of these.
  std::optional<std::string> perform(const std::string& name, std::istringstream& arguments);

 private:
  using Arguments = std::istringstream;

  std::string load(Arguments& arguments);
  std::string upgrade(Arguments& arguments);
  std::string run_again(Arguments& arguments);
  std::string restarts(Arguments& arguments);
  std::string owners(Arguments& arguments);
  std::string start_servers(const kube::Object& cluster, kube::Object token);

  Stage& stage_;
  std::map<std::string, std::string>
      pods_;  // as they were when the other operator went: name, and which life
};

}  // namespace baokeeper::scenario
