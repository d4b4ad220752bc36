// What a replacement of volumes decides beside the steps of a blue-green upgrade, which it shares.
// For all volumes, Green has the same version and the claims that spec asks for. For one volume,
// Green is one temporary server that votes while the other gets its new volume, and then leaves.
// Pure.
#pragma once

#include "../../record.hpp"
#include "../observation.hpp"
#include "../step.hpp"

#include <optional>

namespace baokeeper::operations::blue_green {

// REQUIRES of these two: no run is under way.
bool is_replacement_due(const Record& record, const Observation& seen);
/// spec.storage.replace came with the cluster, and would count as new after the next edit.
bool is_request_left_over(const Record& record, const Observation& seen);

// REQUIRES of these three: a replacement is under way.
Step decide_measuring(const Record& record, const Observation& seen);
Step decide_rejoining(const Record& record, const Observation& seen);
/// spec.storage has changed since it began. Nothing: it has not, or that has to wait.
std::optional<Step> decide_changed_wish(const Record& record, const Observation& seen);

/// A Green server has filled its volume.
std::optional<Trouble> filled_green(const Observation& seen);
/// Waits for the pods of `side` to end, but not for one whose node does not answer. REQUIRES: none
/// of their servers is in Raft
Step wait_for_pods(const Observation& seen, Side side, Reason reason, std::string message);

}  // namespace baokeeper::operations::blue_green
