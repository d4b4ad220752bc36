// The iterations of a recovery from a surviving volume: observe, ask the servers whether one leads,
// decide (decide.hpp), act, report. Lifetime: as driver.hpp says.
#pragma once

#include "../cluster_memory.hpp"
#include "../driver.hpp"

namespace baokeeper::operations::recovery {

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<ClusterMemory>& memories);

}  // namespace baokeeper::operations::recovery
