// The commands of stories about restore tests, beside those of the Stage: the namespace that they
// are made in, what status says of them, and what is left there. Lifetime: a member of the Stage.
#pragma once

#include "scenario/world.hpp"

#include "baokeeper/kube/object.hpp"

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

class DrillCommands {
 public:
  explicit DrillCommands(Stage& stage) : stage_(stage) {}

  /// Performs `name`, or gives nothing where it is no command of these.
  std::optional<std::string> perform(const std::string& name, std::istringstream& arguments);

  /// until NAME drilled [LIMIT] | until NAME drilling [LIMIT]: until a test has ended and nothing
  /// is left of it, or until one has its restore.
  std::string until(const std::string& name,
                    const std::string& what,
                    std::istringstream& arguments);

 private:
  using Arguments = std::istringstream;

  std::string make_namespace(Arguments& arguments);
  std::string show(Arguments& arguments);
  std::string left(Arguments& arguments);
  std::string damage(Arguments& arguments);
  std::string lose_restore(Arguments& arguments);
  World& world();
  kube::Object status_of(const std::string& name);

  Stage& stage_;
  std::string last_;  // name of the test that was awaited last
};

}  // namespace baokeeper::scenario
