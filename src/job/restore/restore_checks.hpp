// Whether a snapshot is the one that was asked for, and one that a server can take: what is
// compared before anything is sent. Pure: each function gives the first doubt, or nothing.
#pragma once

#include "restore_trouble.hpp"

#include "baokeeper/job/restore.hpp"
#include "baokeeper/snapshot/manifest.hpp"
#include "baokeeper/snapshot/verdict.hpp"

#include <optional>
#include <string>

namespace baokeeper::job {

/// An object in the store and what lies beside it.
struct StoredSnapshot {
  std::string key;
  std::uint64_t size = 0;
  bool has_manifest = false;                   // some object lies there
  std::optional<snapshot::Manifest> manifest;  // readable
};

/// Before the download. `force` makes up for a manifest that is not there or does not fit; never
/// for an expectation that is not met, or that nothing can tell of.
RestoreOutcome doubt_of(const StoredSnapshot& stored, const Expected& expected, bool force);
/// After it: `facts` are of the bytes.
RestoreOutcome doubt_of(const StoredSnapshot& stored,
                        const snapshot::Facts& facts,
                        const Expected& expected,
                        bool force);
/// Whether a server of `server_version` can live with the data. A newer minor version's kills it.
RestoreOutcome doubt_of_version(const std::string& snapshot_version,
                                const std::string& server_version,
                                bool force);

/// Whether a server can lead with the snapshot's audit devices. `cluster`: snapshot/audit.hpp.
/// Force changes nothing, because no server would lead.
RestoreOutcome doubt_of_audit(const StoredSnapshot& stored, const std::string& cluster);

/// The manifest where it is of this object and its size fits; else null.
const snapshot::Manifest* fitting_manifest(const StoredSnapshot& stored);

/// Whether a copy's data would act as its original in `cluster` (NAMESPACE/NAME), which is not
/// isolated. It does not in the original itself, or where it is that cluster's data already.
RestoreOutcome doubt_of_copy(const StoredSnapshot& stored,
                             const std::string& cluster,
                             const std::string& cluster_id);

}  // namespace baokeeper::job
