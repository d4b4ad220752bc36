// The commands of stories in which something changes under running servers: recovery keys, a KMS,
// certificates. They keep no state.
#pragma once

#include "scenario/world.hpp"

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

/// Performs `name`, or gives nothing where it is no command of these.
std::optional<std::string> perform_change(World& world,
                                          const std::string& name,
                                          std::istringstream& arguments);

}  // namespace baokeeper::scenario
