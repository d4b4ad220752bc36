// The phases of all operations by name, and the one that a cluster is in: what a sample of points
// has to cover. Read from status alone.
#pragma once

#include "scenario/world.hpp"

#include <string>
#include <vector>

namespace baokeeper::fault {

/// Every phase that phase_of() can name, as "blue-green: Syncing".
std::vector<std::string> all_phases();

/// "" while no operation is under way in `cluster`.
std::string phase_of(scenario::World& world, const std::string& cluster);

}  // namespace baokeeper::fault
