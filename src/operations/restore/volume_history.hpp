// Reads and writes the history of restores (history.hpp) on a cluster's data PVCs. Every PVC gets
// the whole list, so it survives the replacement of single volumes and a blue-green upgrade.
// Lifetime: `services` outlives every call. Reactor thread only.
#pragma once

#include "../outcome.hpp"
#include "history.hpp"

#include "baokeeper/kube/store.hpp"
#include "baokeeper/operations/operations.hpp"

namespace baokeeper::operations::restore {

/// What the PVCs in the store list, with the effects of the restores that exist.
History history_of(const kube::Store& store, const ClusterKey& cluster);

/// Patches each data PVC that lists something else. Makes no request when all agree.
async::Task<Outcome> write_history(const Services& services, ClusterKey cluster);

}  // namespace baokeeper::operations::restore
