// What conditions say of an upgrade, and of any other operation that keeps the cluster busy.
// Lifetime: Pass outlives the call.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Fills in that part of pass.facts, and reports an upgrade that is refused as a problem. `idle`:
/// the pass has checked nothing, because the cluster is paused or its spec is invalid.
void note_operations(Pass& pass, const Observation& seen, bool idle);

}  // namespace baokeeper::workload
