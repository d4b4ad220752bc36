// Whether what was made for a cluster provably holds nothing, so that it may go although
// spec.deletionPolicy is Retain: left behind, it would only keep a later cluster of that name from
// starting. A silent status proves nothing, because status can be lost. Each volume has to show
// that it is empty, and no Secret may show that a server was initialized.
#pragma once

#include "../pass.hpp"

#include <optional>

namespace baokeeper::workload {

/// Nothing: a request failed, which is noted. The proof needs the pods, which the deletion then
/// removes, so it is kept in an annotation of the cluster.
async::Task<std::optional<bool>> prove_no_data(Pass& pass);

}  // namespace baokeeper::workload
