// What a store has of one cluster: for a restore that chooses its snapshot, and for people.
// Lifetime: the store outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/job/restore.hpp"
#include "baokeeper/snapshot/decide_retention.hpp"

#include <string>
#include <vector>

namespace baokeeper::job {

/// The snapshots below `scope` by the time in their keys, newest first. No manifest is read yet.
async::Task<Result<std::vector<snapshot::StoredObject>>> list_snapshots(objectstore::Store& store,
                                                                        snapshot::KeyScope scope);

/// `object` with its manifest, where the store has one that can be read.
async::Task<Result<snapshot::StoredObject>> with_manifest(objectstore::Store& store,
                                                          snapshot::StoredObject object);

/// The key of the newest snapshot that fits its manifest and was taken in time. NoSnapshot where
/// there is none. A manifest that the store fails to give is an error: passing over it would
/// silently restore older data.
async::Task<Result<std::string>> choose_snapshot(objectstore::Store& store, Selection selection);

}  // namespace baokeeper::job
