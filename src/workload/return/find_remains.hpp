// Reads what an earlier cluster of this name has left, for a cluster without status.
#pragma once

#include "../pass.hpp"
#include "decide_return.hpp"

#include <optional>
#include <vector>

namespace baokeeper::workload {

/// `claims`: the data volumes, at least one. Nothing: they are no earlier cluster's, or it is not
/// known which of them served, or a request failed, which is noted.
async::Task<std::optional<Remains>> find_remains(Pass& pass, std::vector<kube::Object> claims);

/// Velero has made this object.
bool is_restored(const kube::Object& object);
/// Velero has made this OpenBaoCluster.
bool is_restored_object(const Pass& pass);

/// Velero brings objects back one by one and skips those that exist, so an empty volume or a new CA
/// that the operator made meanwhile would take the place of the real one. True while something of a
/// restored cluster is still missing, for some minutes.
async::Task<bool> awaits_restored_objects(Pass& pass, std::vector<kube::Object> claims);

}  // namespace baokeeper::workload
