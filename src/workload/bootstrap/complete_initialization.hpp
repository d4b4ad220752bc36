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
/// Says that the cluster exists, once: also when the answer to the write that recorded it was lost.
void tell_completion(Pass& pass);
/// Records the key's fingerprint, because from here on data may be sealed with it.
void remember_seal_key(Pass& pass);

}  // namespace baokeeper::workload
