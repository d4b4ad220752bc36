// The moment from which on a cluster exists, and is never made again. Lifetime: as Pass.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

enum class Completion {
  ByOperator,  // it has the root token
  BySelf,
  Brought,  // with data of servers elsewhere, and the operator's own login in it
};

/// Records it in status and tells people.
async::Task<void> complete_initialization(Pass& pass, Completion how);

}  // namespace baokeeper::workload
