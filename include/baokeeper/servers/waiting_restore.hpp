// A restore that is asked for before an upgrade begins goes first. The table refuses a restore
// during an upgrade, so an upgrade that overtook it would fail a restore that was told to wait.
#pragma once

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/kube/store.hpp"

#include <optional>

namespace baokeeper::servers {

/// Why an upgrade of `cluster` does not begin, if one of its restores has not taken the lock yet.
std::optional<api::Blocker> waiting_restore(const kube::Store& store, const api::Cluster& cluster);

}  // namespace baokeeper::servers
