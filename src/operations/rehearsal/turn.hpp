// The rehearsal of an upgrade on a copy of the data.
#pragma once

#include "../cluster_memory.hpp"

namespace baokeeper::operations::rehearsal {

inline std::unique_ptr<Turn> begin(const Services& /*services*/,
                                   const ClusterKey& /*key*/,
                                   Memories<ClusterMemory>& /*memories*/) {
  return nothing_to_do();
}

}  // namespace baokeeper::operations::rehearsal
