// The commands of stories about workers that die, are cut off, are drained or are replaced.
#pragma once

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

/// Performs `name`, or gives nothing where it is no command of these.
std::optional<std::string> perform_node_command(Stage& stage,
                                                const std::string& name,
                                                std::istringstream& arguments);

}  // namespace baokeeper::scenario
