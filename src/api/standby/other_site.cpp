#include "baokeeper/api/raft/other_site.hpp"

#include "baokeeper/api/raft/standby.hpp"

#include <fmt/format.h>

namespace baokeeper::api {

std::optional<ClusterKey> other_site(const Cluster& cluster) {
  const auto peer = peer_site(cluster);
  return peer ? std::optional(ClusterKey{peer->namespace_, peer->name}) : std::nullopt;
}

std::optional<ClusterKey> snapshot_site(const Object& site, const ClusterKey& first) {
  const std::string name(text_at(site, schema::kSnapshotSite.cluster));
  const std::string ns(text_at(site, schema::kSnapshotSite.namespace_));
  if (name.empty()) {
    return std::nullopt;
  }
  return ClusterKey{ns.empty() ? first.namespace_ : ns, name};
}

Object snapshot_site_json(const ClusterKey& site) {
  Object made;
  put_at(made, schema::kSnapshotSite.cluster) = site.name;
  put_at(made, schema::kSnapshotSite.namespace_) = site.namespace_;
  return made;
}

std::string site_text(const std::optional<ClusterKey>& site) {
  return site ? site->namespace_ + "/" + site->name : std::string();
}

std::optional<WallTime> unfollowed_primary_since(const Cluster& cluster) {
  const auto status = standby_status(cluster).value_or(StandbyStatus{});
  const bool followed = !status.peer_servers.empty() && status.waiting_reason.empty();
  if (followed || !peer_site(cluster)) {
    return std::nullopt;
  }
  return status.phase_started_at;
}

std::string standby_advice(const Cluster& cluster) {
  const auto peer = other_site(cluster);
  if (!peer || follows_peer(cluster)) {
    return {};
  }
  if (standby_status(cluster).value_or(StandbyStatus{}).has_diverged()) {
    return fmt::format(
        "The other site, {}, has led without the servers here. To go on with its data instead: "
        "kubectl baokeeper rejoin {} -n {}. ",
        peer->name,
        cluster.key.name,
        cluster.key.namespace_);
  }
  return fmt::format(
      "Standby {0} may have newer data than any volume or snapshot here. If the servers here are "
      "gone for good and it has followed them until now, promote it instead, in its Kubernetes "
      "cluster: kubectl baokeeper recover {0} -n {1}. ",
      peer->name,
      peer->namespace_);
}

}  // namespace baokeeper::api
