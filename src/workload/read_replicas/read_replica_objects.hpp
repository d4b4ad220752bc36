// Writes and removes the objects of the read replicas, as their step decides.
#pragma once

#include "../pass.hpp"
#include "decide_read_replicas.hpp"

namespace baokeeper::workload {

/// ConfigMap, StatefulSet with `replicas`, and disruption budget.
async::Task<ReadTemplate> write_read_replicas(Pass& pass, int replicas);

/// Lets the StatefulSet run only `replicas`. It needs nothing rendered, so it works while a restore
/// holds the cluster.
async::Task<void> stop_read_replicas(Pass& pass, StatefulSetView set, int replicas);

/// Whether the next ones up to `replicas` would get new volumes. Somebody else's claim of their
/// name is not in the store, and the StatefulSet would use it. Notes a problem where there is one.
async::Task<bool> are_claim_names_free(Pass& pass, int running, int replicas);

/// Service <c>-read, or its removal.
async::Task<void> write_read_service(Pass& pass, bool by_voters);

async::Task<void> remove_read_replicas(Pass& pass);

}  // namespace baokeeper::workload
