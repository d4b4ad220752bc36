// The time of day, and waiting. The only place where the plugin reads a clock.
#pragma once

#include "output/text.hpp"

namespace baokeeper::plugin {

Time time_now();
/// For measuring how long something takes: never jumps.
std::chrono::steady_clock::time_point moment();
void wait_for(std::chrono::milliseconds length);

}  // namespace baokeeper::plugin
