// Commands of stories about warnings from inside OpenBao.
#pragma once

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage;

/// Nothing where `name` is none of these commands.
std::optional<std::string> perform_warning_command(Stage& stage,
                                                   const std::string& name,
                                                   std::istringstream& arguments);

}  // namespace baokeeper::scenario
