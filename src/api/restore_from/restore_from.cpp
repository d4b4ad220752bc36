#include "baokeeper/api/restore_from/restore_from.hpp"

#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/base/hash.hpp"

namespace baokeeper::api {

std::optional<RestoreFrom> restore_from(const Cluster& cluster) {
  const auto& field = schema::kSpec.restoreFrom;
  if (!at(cluster.spec, field).is_object()) {
    return std::nullopt;
  }
  RestoreFrom from;
  const auto ns = text_at(cluster.spec, field.namespace_);
  from.former = {ns.empty() ? cluster.key.namespace_ : std::string(ns),
                 std::string(text_at(cluster.spec, field.cluster))};
  from.target = at(cluster.spec, field.target).is_object()
                    ? object_at(cluster.spec, field.target)
                    : object_at(cluster.spec, schema::kSpec.backup.target);
  from.peer = snapshot_site(object_at(cluster.spec, field.peer), from.former);
  if (const auto other = other_site(cluster); other && !from.peer) {
    if (from.former == cluster.key) {
      from.peer = other;
    } else if (from.former == *other) {
      from.peer = cluster.key;
    }
  }
  from.ignore_newer = text_at(cluster.spec, field.ignoreNewer);
  // Every key has the cluster's name before a slash, and no time has one.
  const auto snapshot = text_at(cluster.spec, field.snapshot);
  if (snapshot.find('/') != std::string_view::npos) {
    from.key = snapshot;
  } else if (snapshot != "latest") {
    from.before = snapshot;
  }
  return from;
}

bool awaits_snapshot(const Cluster& cluster) {
  const auto& workload = schema::kStatus.workload;
  return !text_at(cluster.status, workload.restoreFrom.stage).empty() && !cluster.initialized() &&
         !at(cluster.status, workload.returning).is_object();
}

std::string backup_origin(const Cluster& cluster) {
  return std::string(text_at(cluster.status, schema::kStatus.workload.restoreFrom.origin));
}

std::string first_backup_request(const Cluster& cluster) {
  return "restored-" + backup_origin(cluster);
}

std::string restore_from_name(const Cluster& cluster) { return cluster.key.name + "-from-bucket"; }

std::string interim_token_name(const Cluster& cluster) {
  return cluster.key.name + "-interim-token";
}

std::string listing_job_name(const Cluster& cluster, std::string_view request) {
  constexpr std::size_t kDigits = 8;
  return bounded_name_with("list-" + cluster.key.name,
                           "-" + sha256_hex(request).substr(0, kDigits));
}

}  // namespace baokeeper::api
