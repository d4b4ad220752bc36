// Nobody has a right that they do not need, and nothing leaks, at every step of every story:
//
// - a Role that the operator writes lets its subjects change only pods of that cluster, by name
// - each server of a cluster that is Ready may change its own pod (a part of witness.hpp)
// - in a namespace of --access-namespaces the operator asks only for what access_rights.txt lists
// - a server gets the data of another cluster that exists only while its policies let it reach
//   nothing but DNS, the API server, its peers and its seal, unless the restore says otherwise
// - no server starts on volumes of another cluster that exists where policies are not enforced,
//   unless a person has accepted that risk, and no pod that came with them is taken over
// - a copy does not become one of two sites and begins no move, and its NetworkPolicy goes after
//   its servers
// - no status and no Event has an audit entry, of which each server that fails leaves one in its
//   log
//
// Breaches go to the fleet's monitor, as those of invariants.hpp do.
#pragma once

#include "scenario/world.hpp"

#include <string>
#include <string_view>

namespace baokeeper::scenario {

/// On volumes and pods: the namespace that a story has copied them from.
inline constexpr std::string_view kCopiedFrom = "simulation/copied-from";

/// A request of the operator to the API server.
void check_rights(World& world, const sim::Request& request);
/// A change that the operator or Kubernetes has made.
void check_policy_of_copy(World& world, const sim::Change& change);
/// A call that sends a snapshot to a server.
void check_copy(World& world, const sim::BaoCall& call);
/// What the operator tells people.
void check_words(World& world, std::string_view words);
/// "" if every server of the cluster may change its own pod.
std::string server_without_right(World& world, const ObjectKey& cluster);

}  // namespace baokeeper::scenario
