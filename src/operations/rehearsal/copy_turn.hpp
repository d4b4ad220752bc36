// The operation as the copy itself sees it. Nobody can log in to a copy, so it has no upgrade with
// checks: its release follows its spec, and its one server restarts as for any changed template. A
// copy that no rehearsal is using deletes itself, as when the live cluster was deleted without its
// dependents, or a backup of Kubernetes has brought the copy back. Reactor thread only.
#pragma once

#include "../cluster_memory.hpp"

namespace baokeeper::operations::rehearsal {

/// `memory` outlives the turn.
std::unique_ptr<Turn> turn_of_copy(const Services& services,
                                   std::shared_ptr<const api::Cluster> copy,
                                   const ClusterMemory& memory);

}  // namespace baokeeper::operations::rehearsal
