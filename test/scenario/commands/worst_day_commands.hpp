// The commands of stories about a recovery from a surviving volume, and about a standby. Both sites
// live in the stories' one namespace, under one operator; test/live/standby_test.py has two.
#pragma once

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

/// Performs `name`, or gives nothing where it is no command of these.
std::optional<std::string> perform_worst_day(Stage& stage,
                                             const std::string& name,
                                             std::istringstream& arguments);

}  // namespace baokeeper::scenario
