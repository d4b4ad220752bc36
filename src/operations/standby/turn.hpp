// The iterations of a cluster that has a peer: ask both sites (ask.hpp), decide (decide.hpp), act,
// report. No watch tells of the peer, so they go on for as long as there is one. Lifetime: as
// driver.hpp says.
#pragma once

#include "../driver.hpp"
#include "ask.hpp"

namespace baokeeper::operations::standby {

std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<Memory>& memories);

}  // namespace baokeeper::operations::standby
