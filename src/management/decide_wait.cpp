// When nothing may be sent to a cluster, and when all that is known of it must be compared again.
// Pure.
#include "outcome.hpp"

#include "baokeeper/api/activity/activity.hpp"
#include "baokeeper/api/conditions.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/seal_change.hpp"
#include "baokeeper/base/hash.hpp"

namespace baokeeper::management {

std::optional<Outcome> why_busy(const api::Cluster& cluster) {
  const auto blocker = api::blocker(api::Action::Configure, cluster);
  const bool lacks_login = flag_at(cluster.status, schema::kStatus.workload.login.pending);
  const std::string what = blocker ? blocker->what : lacks_login ? "is starting" : "";
  if (what.empty()) {
    return std::nullopt;
  }
  return told(
      "ClusterBusy", "Cluster {} {}. The operator goes on afterwards.", cluster.key.text(), what);
}

std::optional<Outcome> why_unmanaged(const api::Cluster& cluster) {
  if (cluster.deleting) {
    return missing_cluster(cluster.key);
  }
  if (api::management(cluster) == api::Management::On) {
    return std::nullopt;
  }
  return told("ManagementOff",
              "Cluster {} does not take manifests, so nothing is written or taken away. Set its "
              "spec.management.enabled to true.",
              cluster.key.text());
}

Outcome missing_cluster(const ClusterKey& key) {
  return told("ClusterMissing",
              "spec.cluster: the operator finds no OpenBaoCluster {} in namespace {}. Create it, "
              "or correct the field.",
              key.name,
              key.namespace_);
}

std::uint64_t settings_hash(const api::Cluster& cluster) {
  std::uint64_t hash = fnv1a(cluster.uid);
  hash = fnv1a(kube::canonical_text(at(cluster.spec, schema::kSpec.management)), hash);
  hash = fnv1a(kube::canonical_text(at(cluster.status, schema::kStatus.workload.login)), hash);
  for (const auto& [name, value] : cluster.annotations) {
    hash = fnv1a(value, fnv1a(name, hash));
  }
  return hash;
}

}  // namespace baokeeper::management
