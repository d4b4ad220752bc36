// Servers that run need their seal only for snapshots. One that restarts while the seal fails stays
// down, so whoever restarts servers asks here first. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/servers/server_set.hpp"

#include <optional>
#include <string_view>

namespace baokeeper::servers {

struct SealFailure {
  WallTime since{};
  WallTime secret_changed_at{};  // of a Secret that servers read when they start
};

/// From a cluster's status; nothing while the seal works.
std::optional<SealFailure> seal_failure(const api::Cluster& cluster);

/// Whether `pod` of `set` would come back: it gets new credentials, or another server has started
/// with the seal since the failure.
bool may_restart(const SealFailure& failure, const ServerSet& set, const PodView& pod);

/// The sentence of whatever waits.
inline constexpr std::string_view kWaitsForSeal =
    "The seal does not answer, so a server that restarts would stay down.";

}  // namespace baokeeper::servers
