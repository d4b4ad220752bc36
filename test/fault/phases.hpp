// The phase that a cluster is in, as "blue-green: Syncing". operations.hpp lists those that a
// sample of points has to cover. Read from status alone.
#pragma once

#include "scenario/world.hpp"

#include "baokeeper/api/activity/activity.hpp"

#include <string>
#include <vector>

namespace baokeeper::fault {

/// "" while no operation is under way in `cluster`.
std::string phase_of(scenario::World& world, const std::string& cluster);

/// The same, or else a state of the table in which no operation moves, as "state: Paused".
std::string situation_of(scenario::World& world, const std::string& cluster);

api::Circumstances circumstances_of(scenario::World& world, const api::Cluster& cluster);

}  // namespace baokeeper::fault
