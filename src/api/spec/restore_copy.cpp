#include "baokeeper/api/backup/restore_copy.hpp"

#include "../validation/value_checks.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/restore_target.hpp"

namespace baokeeper::api {
namespace {

/// Takes the last part off a key.
std::string_view take_last_part(std::string_view& key) {
  const auto slash = key.rfind('/');
  const std::string_view part = slash == key.npos ? key : key.substr(slash + 1);
  key = key.substr(0, slash == key.npos ? 0 : slash);
  return part;
}

/// Of [PREFIX/]NAMESPACE/CLUSTER/[LABEL-]TIME-ID.snap. The folders of any other key mean nothing.
std::optional<ClusterKey> cluster_in_key(std::string_view key) {
  constexpr std::size_t kEnd = std::string_view("Z-1a2b3c4d.snap").size();
  const std::string_view file = take_last_part(key);
  const std::string_view name = take_last_part(key);
  const std::string_view ns = take_last_part(key);
  if (ns.empty() || name.empty() || file.size() <= kEnd || !file.ends_with(".snap") ||
      !file.substr(file.size() - kEnd).starts_with("Z-")) {
    return std::nullopt;
  }
  return ClusterKey{std::string(ns), std::string(name)};
}

bool is_declared_successor(const Cluster& cluster, std::string_view original) {
  const auto from = restore_from(cluster);
  return from && from->former.text() == original &&
         flag_at(cluster.spec, schema::kSpec.restoreFrom.replacesOriginal);
}

/// Both sites of a standby have the same data, and so has a cluster that began with the original's.
bool has_same_data(const Restore& restore, const Cluster& cluster, const ClusterKey& original) {
  const auto from = restore_from(cluster);
  const auto select = restore.source().select;
  return original == cluster.key || original == other_site(cluster) ||
         (select && select->peer == cluster.key) ||
         (from && from->former == original && cluster.initialized());
}

bool needs_no_isolation(const Restore& restore, const Cluster& cluster) {
  // Somebody who accepts the risk and keeps policies of their own has asked for no isolation.
  const bool declined = flag_at(restore.spec, schema::kRestoreSpec.isolation.acceptRisk) &&
                        policy_mode(cluster) != PolicyMode::Enabled;
  return restore.disposable() || replaces_original(restore) == true || declined;
}

}  // namespace

bool is_kept_copy(const Cluster& cluster) {
  const std::string_view original = cluster.annotation(kCopyOfAnnotation);
  return !original.empty() && !is_declared_successor(cluster, original);
}

bool is_any_copy(const Cluster& cluster) {
  return is_kept_copy(cluster) || is_disposable_copy(cluster);
}

std::string_view field_with_new_peers(const Cluster& cluster) {
  // One that status knows of is the cluster's own, from before a restore made it a copy.
  if (at(cluster.spec, schema::kSpec.standby).is_object() && !cluster.status.contains("standby")) {
    return "spec.standby";
  }
  const bool moves = at(cluster.spec, schema::kSpec.moveFrom).is_object();
  return moves && !cluster.status.contains("moveIn") ? "spec.moveFrom" : "";
}

std::string_view field_of_original(const Cluster& cluster) {
  return is_kept_copy(cluster) ? field_with_new_peers(cluster) : "";
}

bool asks_for_egress(const Cluster& cluster) {
  return !array_at(cluster.spec, schema::kSpec.network.egressRules).empty() ||
         !text_at(cluster.spec, schema::kSpec.network.httpsProxy).empty();
}

std::optional<ClusterKey> original_of(const Restore& restore) {
  const RestoreSource source = restore.source();
  return source.select ? std::optional(source.select->cluster) : cluster_in_key(source.key);
}

std::optional<bool> replaces_original(const Restore& restore) {
  const auto& said = at(restore.spec, schema::kRestoreSpec.replacesOriginal);
  return said.is_bool() ? std::optional(said.get_bool()) : std::nullopt;
}

Copying copying(const Restore& restore, const Cluster& cluster) {
  const auto replaces = replaces_original(restore);
  const auto original = original_of(restore);
  if (needs_no_isolation(restore, cluster) ||
      (original && is_declared_successor(cluster, original->text()))) {
    return Copying::No;
  }
  if (restore.fresh() || replaces == false) {
    return Copying::Yes;
  }
  return !original || has_same_data(restore, cluster, *original) ? Copying::No
                                                                 : Copying::IfOriginalExists;
}

bool refuses_copies(const Restore& restore, const Cluster& cluster) {
  return !is_any_copy(cluster) && !needs_no_isolation(restore, cluster);
}

Result<bool> original_may_exist(const Result<Object>& answer) {
  if (answer.is(ErrorKind::NotFound) || answer.is(ErrorKind::Forbidden)) {
    return answer.is(ErrorKind::Forbidden);
  }
  RETURN_IF_ERROR(answer);
  return !kube::is_deleting(*answer);
}

std::string kms_networks(const Restore& restore) {
  std::string networks;
  for (const auto& network : array_at(restore.spec, schema::kRestoreSpec.isolation.kmsCIDRs)) {
    networks.append(networks.empty() ? "" : ",").append(text_of(network));
  }
  return networks;
}

std::map<std::string, std::string> copy_marks(const Restore& restore) {
  const auto original = original_of(restore);
  std::map<std::string, std::string> marks;
  marks.emplace(kCopyOfAnnotation, original ? original->text() : "another cluster");
  marks.emplace(kCopyByAnnotation, restore.uid);
  if (replaces_original(restore) == false) {
    marks.emplace(kCopyIntendedAnnotation, "true");
  }
  if (std::string networks = kms_networks(restore); !networks.empty()) {
    marks.emplace(kKmsNetworksAnnotation, std::move(networks));
  }
  return marks;
}

}  // namespace baokeeper::api
