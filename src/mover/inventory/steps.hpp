// The steps that take an inventory of the servers of an order, and compare one.
#pragma once

#include "../step.hpp"

#include "baokeeper/inventory/compare.hpp"

namespace baokeeper::mover {

/// Answers with `inventory`.
StepResult take_inventory(Tools& tools, json::object order);

/// Compares the servers with the inventory `before`, and answers with `findings`. The order may
/// have
/// - `leftOut`: paths of mounts, and of audit devices as "audit/NAME/" or all as "audit/";
/// - `skip`: names of findings that the person accepts;
/// - `live`: the source went on serving after `before` was taken;
/// - `rehearsal`: the servers are a copy, so each policy is written to them once more as a trial,
///   and try_writes() follows.
StepResult compare_inventory(Tools& tools, json::object order);

/// What differs between the two sides of every move, and of the one that `order` describes. Pure.
inventory::Circumstances circumstances_of(const json::object& order);
/// Pure.
std::vector<Finding> findings_of(const std::vector<inventory::Difference>& differences,
                                 const json::object& order);

/// Enables a secrets engine and an auth method, uses both, and removes them. Never for a server
/// that clients use.
async::Task<Finding> try_writes(async::Clock& clock, Server copy);

/// Of the policy and the mounts that the rehearsal writes.
inline constexpr std::string_view kTrialName = "baokeeper-move-trial";

}  // namespace baokeeper::mover
