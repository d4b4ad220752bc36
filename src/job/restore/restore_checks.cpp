#include "restore_checks.hpp"

#include "baokeeper/base/version.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <tuple>

namespace baokeeper::job {
namespace {

RestoreTrouble unfit(baokeeper::Reason reason, std::string message) {
  return {RestoreFailure::Verification, std::move(reason), std::move(message)};
}

// A restore that makes its own cluster goes the way that the server checks, whatever spec.force
// says.
constexpr std::string_view kForced =
    "An existing cluster takes it all the same with spec.force: true";

RestoreTrouble without_manifest(const StoredSnapshot& stored) {
  if (!stored.has_manifest) {
    return unfit("ManifestMissing",
                 fmt::format("the store has no manifest {} beside the snapshot, so nobody can tell "
                             "which cluster and version it is from. {}",
                             snapshot::manifest_key(stored.key),
                             kForced));
  }
  if (stored.manifest && stored.manifest->key == stored.key) {
    return unfit(
        "ManifestMismatch",
        fmt::format("the object has {} bytes, but its manifest says {}, so it is damaged or was "
                    "replaced. Restore another one",
                    stored.size,
                    stored.manifest->size));
  }
  return unfit("ManifestMismatch",
               fmt::format("the manifest {} belongs to another object. {}",
                           snapshot::manifest_key(stored.key),
                           kForced));
}

/// "" as `told`: nobody knows.
RestoreOutcome compare(const char* what, const std::string& expected, const std::string& told) {
  if (expected.empty() || expected == told) {
    return std::nullopt;
  }
  if (told.empty()) {
    return unfit("ExpectationUnverifiable",
                 fmt::format("the restore expects {} {}, and the snapshot has no manifest that "
                             "could confirm it",
                             what,
                             expected));
  }
  return unfit(
      "ExpectationFailed",
      fmt::format("the snapshot's {} is {}, but the restore expects {}", what, told, expected));
}

}  // namespace

const snapshot::Manifest* fitting_manifest(const StoredSnapshot& stored) {
  const bool fits =
      stored.manifest && stored.manifest->key == stored.key && stored.manifest->size == stored.size;
  return fits ? &*stored.manifest : nullptr;
}

RestoreOutcome doubt_of(const StoredSnapshot& stored, const Expected& expected, bool force) {
  if (stored.size == 0) {
    return unfit("Truncated", "the object is empty. Restore another one");
  }
  if (stored.size > expected.largest) {
    return unfit("TooLarge",
                 fmt::format("the object has {} bytes, and this restore has room for {}. Create it "
                             "again with spec.source.maxSnapshotSizeBytes: {}",
                             stored.size,
                             expected.largest,
                             stored.size));
  }
  if (expected.size != 0 && expected.size != stored.size) {
    return unfit(
        "ExpectationFailed",
        fmt::format(
            "the snapshot's size is {}, but the restore expects {}", stored.size, expected.size));
  }
  const auto* manifest = fitting_manifest(stored);
  if (manifest == nullptr && !force) {
    return without_manifest(stored);
  }
  if (auto doubt = compare("cluster", expected.cluster_id, manifest ? manifest->cluster_id : "")) {
    return doubt;
  }
  if (auto doubt = compare("version", expected.version, manifest ? manifest->version : "")) {
    return doubt;
  }
  return manifest ? compare("digest", expected.digest, manifest->digest) : std::nullopt;
}

RestoreOutcome doubt_of(const StoredSnapshot& stored,
                        const snapshot::Facts& facts,
                        const Expected& expected,
                        bool force) {
  if (facts.bytes != stored.size) {
    return unfit(
        "SizeMismatch",
        fmt::format("the store sent {} bytes of an object that has {}", facts.bytes, stored.size));
  }
  if (auto doubt = compare("digest", expected.digest, facts.digest)) {
    return doubt;
  }
  const auto* manifest = fitting_manifest(stored);
  if (manifest != nullptr && manifest->digest != facts.digest) {
    if (!force) {
      return unfit(
          "DigestMismatch",
          fmt::format("the object is not the one that its manifest describes: it is damaged "
                      "or was replaced. Restore another one. {}",
                      kForced));
    }
    const auto doubt = compare("cluster", expected.cluster_id, "");
    return doubt ? doubt : compare("version", expected.version, "");
  }
  if (!facts.sealed_sums && !force) {
    return unfit("SealUnknown",
                 "the snapshot does not say which seal key it needs, so servers take it only with "
                 "spec.force: true");
  }
  return std::nullopt;
}

RestoreOutcome doubt_of_audit(const StoredSnapshot& stored, const std::string& cluster) {
  const auto* manifest = fitting_manifest(stored);
  if (manifest == nullptr) {
    return std::nullopt;
  }
  const auto ours = snapshot::parse_audit_summary(cluster);
  const auto missing = snapshot::missing_audit_files(manifest->audit, ours);
  const auto path = snapshot::conflicting_audit_path(manifest->audit, ours);
  std::vector<std::string> edits;  // all at once: each try needs another restore
  if (path) {
    edits.push_back(fmt::format(
        "give device {} another path in spec.audit, because the snapshot has a different one there",
        *path));
  }
  if (!missing.empty()) {
    edits.push_back(fmt::format("add {} to spec.formerAuditFiles (or that of spec.clusterTemplate)",
                                fmt::join(missing, ", ")));
  }
  if (edits.empty()) {
    return std::nullopt;
  }
  return unfit("AuditDevicesDiffer",
               fmt::format("the snapshot has other audit devices. First {}. Then restore again",
                           fmt::join(edits, ", and ")));
}

RestoreOutcome doubt_of_copy(const StoredSnapshot& stored,
                             const std::string& cluster,
                             const std::string& cluster_id) {
  const auto* manifest = fitting_manifest(stored);
  if (manifest == nullptr || manifest->copy_of.empty() || manifest->cluster_id == cluster_id ||
      snapshot::distinct_original(*manifest) == cluster) {
    return std::nullopt;
  }
  return unfit("CopyNotIsolated",
               fmt::format("the snapshot is from a copy of {}, and could change passwords that the "
                           "original uses. Set replacesOriginal: false to isolate the cluster, or "
                           "true if the original is off for good",
                           manifest->copy_of));
}

RestoreOutcome doubt_of_version(const std::string& snapshot_version,
                                const std::string& server_version,
                                bool force) {
  if (force) {
    return std::nullopt;
  }
  const auto from = parse_version(snapshot_version);
  const auto to = parse_version(server_version);
  if (!from.ok() || !to.ok()) {
    return unfit("VersionUnknown",
                 fmt::format("nobody can tell whether a server of version \"{}\" can read a "
                             "snapshot of version \"{}\". {}",
                             server_version,
                             snapshot_version,
                             kForced));
  }
  if (std::tie(from->major, from->minor) > std::tie(to->major, to->minor)) {
    return unfit(
        "SnapshotTooNew",
        fmt::format("the snapshot is of version {}, and no server of version {} can become "
                    "active with its data: the cluster needs that version first",
                    snapshot_version,
                    server_version));
  }
  return std::nullopt;
}

}  // namespace baokeeper::job
