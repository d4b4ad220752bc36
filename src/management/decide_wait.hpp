// When nothing may be sent to a cluster, and when all that is known of it must be compared again.
// Pure.
#pragma once

#include "outcome.hpp"

#include "baokeeper/api/cluster.hpp"

#include <cstdint>
#include <optional>

namespace baokeeper::management {

/// ClusterBusy while an operation may replace the data or the seal, or nobody of ours may lead.
std::optional<Outcome> why_busy(const api::Cluster& cluster);

/// ManagementOff or ClusterMissing where the cluster will not be configured at all.
std::optional<Outcome> why_unmanaged(const api::Cluster& cluster);

Outcome missing_cluster(const ClusterKey& key);

/// Differs after everything that a person does to the cluster to have it compared again: a new
/// spec.management, login or annotation.
std::uint64_t settings_hash(const api::Cluster& cluster);

}  // namespace baokeeper::management
