// The operation that looks inside OpenBao and warns.
#pragma once

#include "../cluster_memory.hpp"

namespace baokeeper::operations::warnings {

using Memory = ClusterMemory;

inline std::unique_ptr<Turn> begin(const Services& /*services*/,
                                   const ClusterKey& /*key*/,
                                   Memories<Memory>& /*memories*/) {
  return nothing_to_do();
}

}  // namespace baokeeper::operations::warnings
