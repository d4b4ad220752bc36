// spec.restoreFrom: the snapshot that a cluster without data starts from, and how far that has
// come. Values only. workload/restore_from/ carries it out.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::api {

/// Values of status.workload.restoreFrom.stage, in their order.
inline constexpr std::string_view kStageEmpty = "Empty";        // the data is still to come
inline constexpr std::string_view kStageRestored = "Restored";  // the logins are the former's
inline constexpr std::string_view kStageDone = "Done";

/// In status.workload.restoreFrom.madeWith: no spec has this hash, so the cluster starts over.
inline constexpr std::string_view kStartOver = "outdated";

/// On a data volume of such a cluster, from its creation until its first record. It closes the time
/// in which nothing else would tell the empty server's volume from one with data.
inline constexpr std::string_view kUnusedVolumeAnnotation = "openbao.org/awaits-snapshot";

/// On the cluster: a request for a Job that lists snapshots. Its value is a word of letters and
/// digits, and begins with kListFormer for those of spec.restoreFrom. The operator removes it.
inline constexpr std::string_view kListBackupsAnnotation = "openbao.org/list-backups";
inline constexpr std::string_view kListFormer = "former";

/// In spec.restoreFrom.ignoreNewer: no snapshot of the cluster's own stops the restore.
inline constexpr std::string_view kIgnoreAllNewer = "all";

/// spec.restoreFrom, with its defaults.
struct RestoreFrom {
  ClusterKey former;
  Object target;       // as written; empty where neither it nor spec.backup has one
  std::string before;  // at most one of these two is set; neither means the latest
  std::string key;
  std::optional<ClusterKey> peer;  // the former cluster's other site
  std::string ignore_newer;
};

std::optional<RestoreFrom> restore_from(const Cluster& cluster);

/// The cluster began with spec.restoreFrom and is not initialized yet. Its one server is empty or
/// has only just got the snapshot, and no Service sends clients there.
bool awaits_snapshot(const Cluster& cluster);
/// What tells this cluster's snapshots from the former's; "" for a cluster that began otherwise.
std::string backup_origin(const Cluster& cluster);
/// The value of kTriggerBackupAnnotation by which the operator asks for its first backup.
std::string first_backup_request(const Cluster& cluster);

/// The OpenBaoRestore that the operator makes for it.
std::string restore_from_name(const Cluster& cluster);
/// The Secret with the root token of the empty server. It has a name of its own, so that the former
/// cluster's <c>-root-token can be there already.
std::string interim_token_name(const Cluster& cluster);
/// The Job for this value of kListBackupsAnnotation.
std::string listing_job_name(const Cluster& cluster, std::string_view request);

}  // namespace baokeeper::api
