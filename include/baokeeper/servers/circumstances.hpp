// What the table of api/activity has to know of a cluster beyond its own object, read from the
// cache. Upgrades, their dry run and the conditions all get it here, so they cannot disagree.
#pragma once

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/servers/server_set.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::servers {

/// Why the servers of `set` may have yet to restart for a changed template; "" where they have not.
std::string pending_restart(const ServerSet& set);

/// The restores of `cluster` that have not taken the lock yet, in the order of their turns.
std::vector<api::Restore> waiting_restores(const kube::Store& store, const api::Cluster& cluster);

/// Whether spec asks for another version or image than the servers run.
bool wants_other_release(const api::Cluster& cluster, std::string_view repository);

/// `serving` are the servers that serve. It parses restores, so ask only when an upgrade is wanted.
/// `audit_pending` is passed in because only those who render the configuration know it.
api::Circumstances upgrade_circumstances(const kube::Store& store,
                                         const api::Cluster& cluster,
                                         const ServerSet& serving,
                                         bool audit_pending);

}  // namespace baokeeper::servers
