// The old addresses go on working, because the Services of the old servers are changed in place.
// The record has their merge patches, so that any run and the mover pod can apply them:
//
//   addresses.services  {name, forward, back} for each Service that is kept
//   addresses.others    {name, back} for each that ends with the old servers
//   addresses.changes   what clients have to change all the same, in whole sentences
//   addresses.notes     differences that few clients notice
//   addresses.refuses   whether the new servers would fail clients that have changed nothing
#pragma once

#include "../move.hpp"
#include "service_plan.hpp"

namespace baokeeper::plugin::moving {

/// Takes from an imported manifest what the old Services and routes go on doing, or still claim.
/// What a cluster in another namespace can have later is noted in `progress`. Pure.
void hold_back_entrances(Move& move);

/// Says what is kept and what cannot be. It changes nothing.
Findings check_addresses(Move& move);
/// Saves the patches in the record, unless that has them.
Result<Done> plan_addresses(Move& move);

/// The Services select the new cluster's active server, also one that has no data yet.
Result<Done> lead_to_new(Move& move);
/// They select every old server, also where they selected the leader: those hand requests on.
Result<Done> lead_to_any_old(Move& move);
/// They are as they were.
Result<Done> lead_to_old(Move& move);

/// The plan for the Services as they are now.
Result<ServicePlan> look_at_services(Move& move, const Object& stateful_set);
/// The release's own StatefulSet, also where `move.old` describes an interim server by now. An
/// empty object where it is gone.
Result<Object> read_release_set(Move& move);

}  // namespace baokeeper::plugin::moving
