// What both kinds of upgrade and their rehearsal say where they have stopped, and what a person can
// do then. Pure.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/problem.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::workload {

/// `before`, `cause` and `after` as one message; of a long `cause` only the beginning.
std::string with_cause(std::string_view before,
                       std::string_view cause,
                       std::string_view after = {});

/// The sentence that ends the message of a stop which ends by itself; "" for any other stop.
std::string begins_again(const Reason& reason, const std::vector<api::UpgradeCheck>& checks);

/// The ways that lead on to the same target. None where only another version helps.
std::vector<api::WayOut> ways_forward(const api::Cluster& cluster,
                                      const Reason& reason,
                                      const std::vector<api::UpgradeCheck>& checks = {});

/// The edit that makes spec ask for `release`. spec.image changes too where it is set.
api::WayOut way_to(const api::Cluster& cluster, const api::Release& release, std::string when = {});

}  // namespace baokeeper::workload
