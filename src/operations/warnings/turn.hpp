// The operation that looks inside OpenBao and warns: of leases, of CAs and CRLs that expire, of
// unused space and of slow starts. It changes nothing but status.warnings, and that only when a
// threshold is crossed. docs/operations/warnings.md has the thresholds.
#pragma once

#include "../driver.hpp"
#include "memory.hpp"

namespace baokeeper::operations::warnings {

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories);

}  // namespace baokeeper::operations::warnings
