// The other site of a cluster with a standby, as a place that may have newer data: on its volumes,
// or in the snapshots that it took while it was the primary. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/progress.hpp"

#include <optional>
#include <string>

namespace baokeeper::api {

/// Namespace and name of the peer; nothing without one.
std::optional<ClusterKey> other_site(const Cluster& cluster);

/// Reads a block SnapshotSite, whose namespace defaults to that of `first`.
std::optional<ClusterKey> snapshot_site(const Object& site, const ClusterKey& first);
Object snapshot_site_json(const ClusterKey& site);

/// "NAMESPACE/NAME", as Jobs and manifests name a site; "" for none.
std::string site_text(const std::optional<ClusterKey>& site);

/// For a primary whose standby is not known to follow it: since when it has been the primary. The
/// other site may have been one in that time too. Nothing for any other cluster.
std::optional<WallTime> unfollowed_primary_since(const Cluster& cluster);

/// For every message that sends a person to a survivor or a snapshot: a sentence that offers the
/// standby first, with a space at its end. "" for a cluster that is not the primary of a standby.
std::string standby_advice(const Cluster& cluster);

}  // namespace baokeeper::api
