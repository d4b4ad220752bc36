#pragma once

#include "../run.hpp"
#include "convert.hpp"

namespace baokeeper::plugin {

/// What cannot be read is said in the result.
chart::Running read_running(World& world, const Request& request, const chart::OldServers& old);

}  // namespace baokeeper::plugin
