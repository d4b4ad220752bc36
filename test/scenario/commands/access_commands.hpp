// The commands of stories about what a cluster needs around it: mounts, logins, objects that spec
// names, other namespaces, and the binding for token reviews. They keep no state.
#pragma once

#include "scenario/world.hpp"

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

/// Performs `name`, or gives nothing where it is no command of these.
std::optional<std::string> perform_access(World& world,
                                          const std::string& name,
                                          std::istringstream& arguments);

}  // namespace baokeeper::scenario
