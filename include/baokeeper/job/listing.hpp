// `baokeeper job list`: what a store has of one cluster, for `kubectl baokeeper backups`. It only
// reads. Lifetime: the store outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/objectstore/store.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <optional>
#include <string>

namespace baokeeper::job {

/// One line of JSON for each of the newest thousand snapshots of both sites, newest first, and a
/// last one with the number of all of them.
async::Task<Result<std::string>> describe_snapshots(objectstore::Store& store,
                                                    snapshot::KeyScope scope,
                                                    std::optional<snapshot::KeyScope> peer);

}  // namespace baokeeper::job
