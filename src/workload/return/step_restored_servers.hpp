// Velero drops the owners of what it restores, and the operator adopts only the objects that it
// renders. Servers that an operation has begun to remove are not rendered any more, so nothing
// would ever delete their StatefulSet and pods.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Adopts the restored StatefulSet of such servers, which the operation then deletes. Where the
/// backup had only their pods, deletes those. Volumes are not touched.
async::Task<void> step_restored_servers(Pass& pass);

}  // namespace baokeeper::workload
