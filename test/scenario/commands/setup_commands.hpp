// The commands of stories about servers that follow, and cannot lead or have old data in their
// caches.
#pragma once

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

/// Performs `name`, or gives nothing where it is no command of these.
std::optional<std::string> perform_setup_command(Stage& stage,
                                                 const std::string& name,
                                                 std::istringstream& arguments);

}  // namespace baokeeper::scenario
