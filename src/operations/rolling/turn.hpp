// One turn of a rolling upgrade: see ../driver.hpp for what the driver asks of it.
#pragma once

#include "../driver.hpp"
#include "../upgrade/memory.hpp"

namespace baokeeper::operations::upgrade {

/// The next turn for the cluster; null where it cannot be read.
std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories);

}  // namespace baokeeper::operations::upgrade
