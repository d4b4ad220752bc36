// The commands of stories about OpenBaoAccesses and OpenBaoConfigurations. They look into OpenBao's
// data directly, so that no time passes and no request of theirs counts as the operator's.
#pragma once

#include <optional>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class World;

/// Performs `name`, or gives nothing where it is no command of these.
std::optional<std::string> perform_management(World& world,
                                              const std::string& name,
                                              std::istringstream& arguments);

}  // namespace baokeeper::scenario
