// A server that misses a value while it initialises itself never starts again, so none starts
// before all values are there. Lifetime: Pass outlives the call.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// Whether the Secrets that requests of self-initialisation name have their keys. False: noted.
async::Task<bool> has_init_values(Pass& pass);

}  // namespace baokeeper::workload
