// Starts the Job that lists a cluster's snapshots when an annotation asks for it, and removes the
// annotation. `kubectl baokeeper backups` reads the Job's log. The Job only reads, so it needs no
// lock and no status. Lifetime: Services outlive the call. Reactor thread only.
#pragma once

#include "baokeeper/operations/operations.hpp"

namespace baokeeper::operations::backup {

/// Gives the time after which it wants to be called again.
async::Task<Result<async::Duration>> start_listing(const Services& services, ClusterKey key);

}  // namespace baokeeper::operations::backup
