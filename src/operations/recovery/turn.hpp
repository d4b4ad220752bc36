// The iterations of a recovery from a surviving volume: observe, ask the servers whether one leads,
// decide (decide.hpp), act, report. Lifetime: as driver.hpp says.
#pragma once

#include "../driver.hpp"
#include "../upgrade/memory.hpp"

namespace baokeeper::operations::recovery {

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<upgrade::Memory>& memories);

}  // namespace baokeeper::operations::recovery
