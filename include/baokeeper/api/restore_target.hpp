// The cluster that a restore with spec.clusterTemplate makes for itself and restores into: one
// server, of the version that took the snapshot. Pure; the cluster is a function of the restore, so
// that whoever renders it again renders the same.
#pragma once

#include "baokeeper/api/restore.hpp"

namespace baokeeper::api {

/// On a cluster: the UID of the restore that made it. Only such a cluster is ever taken for one's
/// own, and only under the UID that the restore has noted is one deleted.
inline constexpr std::string_view kRestoreTargetAnnotation = "openbao.org/restore-target-of";

/// On such a cluster: the port of the object store that its snapshot comes from, where that is not
/// the usual one. Its network policy lets the restore's Job through.
inline constexpr std::string_view kStorePortAnnotation = "openbao.org/restore-store-port";

/// On such a cluster: the address of the canary with which its pod checks that it is isolated.
inline constexpr std::string_view kCanaryAnnotation = "openbao.org/restore-canary";
/// On such a cluster: spec.isolation.kmsCIDRs of the restore, separated by commas.
inline constexpr std::string_view kKmsNetworksAnnotation = "openbao.org/restore-kms-cidrs";

/// Whether the new cluster must show that it is isolated before it gets the snapshot: it is a copy
/// beside the original, and nobody has accepted the risk.
bool needs_isolation(const Restore& restore);

/// What is to be made: profile Development, because the template has no more than that needs; one
/// server; deletionPolicy DeleteAll where it is Disposable, so that its end leaves nothing, else
/// Retain. Without what the API server gives it. REQUIRES: restore.fresh()
Cluster restore_target(const Restore& restore);

/// What of spec.clusterTemplate and of the fields beside it cannot work, named by where they stand
/// in the restore. REQUIRES: restore.fresh()
std::vector<FieldProblem> validate_target(const Restore& restore);

/// A version without its leading v, as servers and manifests write it.
std::string plain_version(std::string_view version);

}  // namespace baokeeper::api
