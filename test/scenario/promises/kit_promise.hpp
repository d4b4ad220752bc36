// What is kept outside Kubernetes is enough, or status says that it is not. Checked against the
// kits that people of the story really took, and not against the operator's record of them:
//
// - a Ready cluster with backups has condition RecoveryKitReady. It is True only while a kit has
//   today's version, seal, store and Secrets, and was taken since the data came from a snapshot
// - while it is True, the latest snapshot has the present data, unless the cluster is Degraded
//   or its store has yet to be tested or to get a backup
// - while it is False, it has the command or the page that ends it, and names that snapshot
// - no deletion of a cluster takes the last copy of a key that a backup was taken with
#pragma once

#include "scenario/world.hpp"

#include <functional>
#include <memory>
#include <string>

namespace baokeeper::scenario {

/// In World::kept_outside: the cluster as it was when the kit of this name was taken.
std::string cluster_at_kit(const std::string& file);

/// "" if the first three hold for this Ready cluster.
std::string broken_kit_promise(World& world, const ObjectKey& key);

/// Reports breaches of the last to the fleet's monitor for as long as the handle lives.
std::shared_ptr<sim::Store::Observer> watch_keys_of_backups(World& world,
                                                            std::function<bool()> is_by_hand);

}  // namespace baokeeper::scenario
