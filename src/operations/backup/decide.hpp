// The next step of a cluster's backups, from the record (what survives) and the observation (what
// is). Pure and total.
//
// Guarantees: a window is used at most once, apart from retries (api/backup/retry.hpp); nothing
// begins while an upgrade or a restore has the cluster, or may have it; a backup that began always
// ends, and its lock with it, also when it is not wanted any more, when the cluster is paused, and
// when its Job is gone.
#pragma once

#include "../record.hpp"
#include "observation.hpp"
#include "step.hpp"

namespace baokeeper::operations::backup {

Step decide(const Record& record, const Observation& seen);

/// The claim to the lock of a backup that begins or runs.
lock::Claim claim_of(const api::ActiveBackup& active);

}  // namespace baokeeper::operations::backup
