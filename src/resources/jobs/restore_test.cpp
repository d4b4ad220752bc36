#include "baokeeper/resources/restore_test.hpp"

#include "../metadata.hpp"
#include "../server/placement.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/resources/audit_history.hpp"
#include "baokeeper/resources/unowned.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::resources {
namespace {

/// The longest name behind it is "<test>-unseal-key" in front of nothing, and a StatefulSet's pods
/// have labels with a hash after it.
constexpr std::size_t kClusterPart = 24;

Object metadata_of(const api::Cluster& cluster, std::string_view ns, std::string_view name) {
  return {{"namespace", ns},
          {"name", name},
          {"annotations",
           {{std::string(api::kRestoreTestOfAnnotation),
             api::restore_test_of(cluster.key, cluster.uid)}}}};
}

/// The digest that was verified for the servers, where the copy would run the same image anyway:
/// it gets their data.
std::string verified_image(const api::Cluster& cluster, const api::ActiveRestoreTest& test) {
  const auto running = cluster.release();
  const bool same = running && running->version == test.version && cluster.image().empty();
  const bool pinned = same && api::as_written(cluster, running->image) != running->image;
  return pinned ? running->image : std::string();
}

/// The snapshot brings the cluster's audit devices, and the copy cannot lead unless it opens one.
void add_former_audit_files(Object& copy, const api::Cluster& cluster) {
  kube::json::array files = array_at(copy, schema::kClusterTemplate.formerAuditFiles);
  for (const std::string& file : audit_files(cluster)) {
    if (std::find(files.begin(), files.end(), kube::json::value(file)) == files.end()) {
      files.emplace_back(file);
    }
  }
  if (!files.empty()) {
    put_at(copy, schema::kClusterTemplate.formerAuditFiles) = std::move(files);
  }
}

}  // namespace

std::string restore_test_name(std::string_view cluster, std::string_view test) {
  cluster = cluster.substr(0, kClusterPart);
  while (cluster.ends_with('-')) {
    cluster.remove_suffix(1);
  }
  return fmt::format("{}-drill-{}", cluster, test);
}

Desired restore_test(const api::Cluster& cluster,
                     const api::RestoreTestSpec& spec,
                     const api::ActiveRestoreTest& test) {
  Object source;
  put_at(source, schema::kRestoreSource.target) = spec.target;
  put_at(source, schema::kRestoreSource.key) = test.key;
  put_at(source, schema::kRestoreSource.expectedDigest) = test.digest;
  put_at(source, schema::kRestoreSource.expectedSize) = test.size;
  put_at(source, schema::kRestoreSource.expectedClusterID) = test.cluster_id;
  put_at(source, schema::kRestoreSource.expectedVersion) = test.version;
  if (spec.largest_size > 0) {
    put_at(source, schema::kRestoreSource.maxSnapshotSizeBytes) = spec.largest_size;
  }
  Object copy = spec.cluster_template;
  put_at(copy, schema::kClusterTemplate.version) = test.version;
  add_former_audit_files(copy, cluster);
  if (Object placement = node_placement(cluster);
      !placement.empty() && at(copy, schema::kClusterTemplate.scheduling).is_null()) {
    put_at(copy, schema::kClusterTemplate.scheduling) = std::move(placement);
  }
  const std::string verified = verified_image(cluster, test);
  if (!verified.empty() && text_at(copy, schema::kClusterTemplate.image).empty()) {
    put_at(copy, schema::kClusterTemplate.image) = verified;
  }
  Object wanted;
  put_at(wanted, schema::kRestoreSpec.cluster) = test.name;
  put_at(wanted, schema::kRestoreSpec.force) = true;
  put_at(wanted, schema::kRestoreSpec.targetLifecycle) = "Disposable";
  put_at(wanted, schema::kRestoreSpec.source) = std::move(source);
  put_at(wanted, schema::kRestoreSpec.clusterTemplate) = std::move(copy);
  if (!spec.account.empty()) {
    put_at(wanted, schema::kRestoreSpec.serviceAccountName) = spec.account;
  }
  if (spec.cleanup_after.count() > 0) {
    put_at(wanted, schema::kRestoreSpec.cleanupAfterSeconds) = spec.cleanup_after.count();
  }
  for (const auto* member : schema::Fields{&schema::kSpec.backup.restoreTest.isolation,
                                           &schema::kSpec.backup.restoreTest.scratchVolume}) {
    if (const auto& value = at(cluster.spec, *member); value.is_object()) {
      wanted[name_of(*member)] = value;
    }
  }
  if (const auto image = api::backup_image(cluster, ""); !image.empty()) {
    put_at(wanted, schema::kRestoreSpec.image) = image;
  }
  Object object{{"apiVersion", kube::kOpenBaoRestores.api_version()},
                {"kind", kube::kOpenBaoRestores.kind},
                {"metadata", metadata_of(cluster, test.namespace_, test.name)},
                {"spec", std::move(wanted)}};
  return {{kube::kOpenBaoRestores, {test.namespace_, test.name}}, std::move(object)};
}

std::string restore_test_key_name(const api::ActiveRestoreTest& test) {
  return test.name + "-unseal-key";
}

Desired restore_test_key(const api::Cluster& cluster,
                         const api::ActiveRestoreTest& test,
                         const Object& data) {
  const auto name = restore_test_key_name(test);
  Object metadata = metadata_of(cluster, test.namespace_, name);
  metadata["labels"] = api::base_labels(test.name);
  keep_from_pruning(metadata);
  Object object{{"apiVersion", kube::kSecrets.api_version()},
                {"kind", kube::kSecrets.kind},
                {"metadata", std::move(metadata)},
                {"type", "Opaque"},
                {"immutable", true},
                {"data", data}};
  return {{kube::kSecrets, {test.namespace_, name}}, std::move(object)};
}

Object owned_by_restore(const api::ActiveRestoreTest& test, std::string_view uid) {
  Object owner{{"apiVersion", kube::kOpenBaoRestores.api_version()},
               {"kind", kube::kOpenBaoRestores.kind},
               {"name", test.name},
               {"uid", uid}};
  return {{"metadata", {{"ownerReferences", kube::json::array{std::move(owner)}}}}};
}

}  // namespace baokeeper::resources
