// The rehearsal of an upgrade on a copy of the data (api/rehearsal/). It takes no lock and changes
// nothing of the live cluster but status.rehearsal. While that has no good result, the table of
// api/activity keeps an upgrade of either strategy from beginning.
#pragma once

#include "../upgrade/memory.hpp"

namespace baokeeper::operations::rehearsal {

/// The next turn for the cluster; null where it cannot be read. The memory is that of an upgrade,
/// because a rehearsal begins with an upgrade's checks.
std::unique_ptr<Turn> begin(const Services& services,
                            const ClusterKey& key,
                            Memories<upgrade::Memory>& memories);

}  // namespace baokeeper::operations::rehearsal
