// The NetworkPolicy of a copy has no owner, so that it stays until the copy's servers have ended.
// It also repeats the annotations that make the cluster a copy.
#pragma once

#include "../pass.hpp"

#include <optional>

namespace baokeeper::workload {

/// `kubectl replace` takes all annotations from a cluster, together with its finalizer. That is no
/// decision to end the isolation, so these are to be put back. Nothing: a request failed, which is
/// noted.
/// REQUIRES: the cluster lacks its finalizer
async::Task<std::optional<kube::Object>> lost_copy_annotations(Pass& pass);

/// Whether the cluster is a copy, or was one until a moment ago.
bool has_policy_of_copy(const Pass& pass);

/// False: a request failed, which is noted.
/// REQUIRES: the servers have ended
async::Task<bool> remove_policy_of_copy(Pass& pass);

}  // namespace baokeeper::workload
