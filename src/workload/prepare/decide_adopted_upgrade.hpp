// A rolling upgrade that another operator began and did not end, because this one took over: it
// goes on from where the pods are. Pure.
#pragma once

#include "baokeeper/api/operation.hpp"
#include "baokeeper/workload/observation.hpp"

#include <optional>

namespace baokeeper::workload {

/// The upgrade as this operator would have recorded it. Nothing where all pods have the image of
/// the newest template: it has not begun, or has ended. REQUIRES: the StatefulSet is another
/// operator's.
std::optional<api::UpgradeStatus> adopted_upgrade(const Observation& seen, api::WallTime now);

}  // namespace baokeeper::workload
