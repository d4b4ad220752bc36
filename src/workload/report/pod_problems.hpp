// Reports what only the pods know: an image that cannot be pulled, a container that keeps ending,
// no node that fits. A part of step_status.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// The servers that clients are sent to.
const ServerSet& serving_set(const Observation& seen);

void note_pod_trouble(Pass& pass, const Observation& seen);

}  // namespace baokeeper::workload
