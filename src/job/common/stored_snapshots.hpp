// What a store has of one cluster: for a restore that chooses its snapshot, and for people.
// Lifetime: the store outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/job/restore.hpp"
#include "baokeeper/snapshot/decide_retention.hpp"
#include "baokeeper/snapshot/survey.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::job {

/// What a list tells of a snapshot. It is small, because a store may have a hundred thousand.
struct ListedKey {
  std::string key;
  std::chrono::sys_seconds window{};
  std::uint64_t size = 0;
  bool has_snapshot = false;  // else only its manifest is left
  bool has_manifest = false;
};

/// All that is below `scope` and has a key of ours, by the time in the key, newest first.
async::Task<Result<std::vector<ListedKey>>> list_keys(objectstore::Store& store,
                                                      snapshot::KeyScope scope);

/// The snapshots below `scope` by the time in their keys, newest first. No manifest is read yet.
async::Task<Result<std::vector<snapshot::StoredObject>>> list_snapshots(objectstore::Store& store,
                                                                        snapshot::KeyScope scope);

/// `object` with its manifest, where the store has one that can be read.
async::Task<Result<snapshot::StoredObject>> with_manifest(objectstore::Store& store,
                                                          snapshot::StoredObject object);

/// Whether the store keeps this one object from being read, while it may give others: it is
/// archived, or encrypted with a key of somebody else.
bool is_withheld(const Error& error);

/// What the store has of other data than the owner's (snapshot/survey.hpp), up to the snapshot
/// `from` if that is not "".
async::Task<Result<std::optional<snapshot::OtherData>>> find_other_data(
    objectstore::Store& store,
    snapshot::KeyScope scope,
    snapshot::StoreSurvey survey,
    std::string from);

/// The snapshots of one site. A cluster with a standby has two, because each site stores its
/// backups under its own name while it is the primary.
struct SiteSnapshots {
  snapshot::KeyScope scope;
  std::vector<snapshot::StoredObject> objects;  // as list_snapshots() gives them
  std::optional<snapshot::Manifest> newest;     // of the newest verified one
  std::optional<Error> denied;                  // the credentials do not reach this prefix
};

/// These sites in their order, and then those that the newest manifests name as peers.
async::Task<Result<std::vector<SiteSnapshots>>> list_sites(objectstore::Store& store,
                                                           std::vector<snapshot::KeyScope> scopes);
/// The same for the sites of a selection. It is an error if the store denies the first one.
async::Task<Result<std::vector<SiteSnapshots>>> list_sites_of(objectstore::Store& store,
                                                              Selection selection);

struct SnapshotFilter {
  std::optional<async::WallTime> before{};
  std::vector<std::string> seal_keys{};  // none: sealed with any key
  std::string cluster_id{};              // "": of any data
};

/// Of the newest snapshot of `site` that fits its manifest and the filter; never of one that was
/// taken before a restore. A manifest that the store fails to give is an error: passing over it
/// would silently restore older data. `site` outlives the call.
async::Task<Result<std::optional<snapshot::Manifest>>> newest_manifest(objectstore::Store& store,
                                                                       const SiteSnapshots& site,
                                                                       SnapshotFilter filter);

/// The metadata in which a snapshot names the cluster whose it is: snapshot::mark_of().
inline constexpr const char* kOwnerName = "owner";

/// `object` with that mark, if the store tells it.
async::Task<Result<snapshot::StoredObject>> with_mark(objectstore::Store& store,
                                                      snapshot::StoredObject object);

}  // namespace baokeeper::job
