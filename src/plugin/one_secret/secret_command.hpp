// kubectl baokeeper restore --path: asks the operator for a copy, speaks to its reader, and deletes
// the copy. The reader decides what the person gets; this side only asks and shows.
#pragma once

#include "../world.hpp"

namespace baokeeper::plugin {

/// REQUIRES: restore_flags_problem() has none, and --timeout is right
int run_restore_secret(World& world, const Request& request);

}  // namespace baokeeper::plugin
