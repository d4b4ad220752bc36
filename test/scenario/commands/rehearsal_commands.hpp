// The commands of stories about the rehearsal of an upgrade.
#pragma once

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

/// Performs `name`, or gives nothing where it is no command of these.
std::optional<std::string> perform_rehearsal_command(Stage& stage,
                                                     const std::string& name,
                                                     std::istringstream& arguments);

}  // namespace baokeeper::scenario
