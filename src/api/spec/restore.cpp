#include "baokeeper/api/restore.hpp"

#include "../member_codec.hpp"
#include "../status/restore_status.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/program_image.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/base/duration.hpp"

#include <algorithm>
#include <charconv>

namespace baokeeper::api {
namespace {

using kube::object_at;

constexpr std::string_view kUsualRole = "openbao-operator-restore";

std::optional<SnapshotSelection> selection_of(const Restore& restore) {
  const auto& field = schema::kRestoreSpec.source.select;
  if (!at(restore.spec, field).is_object()) {
    return std::nullopt;
  }
  const std::string ns = text(restore.spec, field.namespace_);
  const auto before = parse_rfc3339(text_at(restore.spec, field.before));
  const ClusterKey cluster{ns.empty() ? restore.key.namespace_ : ns,
                           text(restore.spec, field.cluster)};
  return SnapshotSelection{cluster,
                           before ? std::optional<WallTime>(*before) : std::nullopt,
                           snapshot_site(object_at(restore.spec, field.peer), cluster)};
}

}  // namespace

std::string RestoreSource::description() const {
  if (!select) {
    return key;
  }
  return "the latest snapshot of " + select->cluster.namespace_ + "/" + select->cluster.name +
         (select->peer ? " or " + select->peer->namespace_ + "/" + select->peer->name : "") +
         (select->before ? " at or before " + format_rfc3339(*select->before) : "");
}

ClusterKey Restore::cluster() const {
  return {key.namespace_, std::string(text_at(spec, schema::kRestoreSpec.cluster))};
}

RestoreSource Restore::source() const {
  const Object& from = object_at(spec, schema::kRestoreSpec.source);
  return {.target = store_target(object_at(from, schema::kRestoreSource.target)),
          .key = text(from, schema::kRestoreSource.key),
          .expected_digest = text(from, schema::kRestoreSource.expectedDigest),
          .expected_size = count(from, schema::kRestoreSource.expectedSize),
          .largest_size = count(from, schema::kRestoreSource.maxSnapshotSizeBytes),
          .expected_cluster_id = text(from, schema::kRestoreSource.expectedClusterID),
          .expected_version = plain_version(text(from, schema::kRestoreSource.expectedVersion)),
          .select = selection_of(*this)};
}

bool Restore::force() const { return flag_at(spec, schema::kRestoreSpec.force); }

bool Restore::override_lock() const {
  return flag_at(spec, schema::kRestoreSpec.overrideOperationLock);
}

bool Restore::fresh() const { return at(spec, schema::kRestoreSpec.clusterTemplate).is_object(); }

std::string Restore::replaces() const {
  const auto found = annotations.find(std::string(kRestoreReplacesAnnotation));
  return found == annotations.end() ? std::string() : found->second;
}

bool Restore::disposable() const {
  return fresh() && text_at(spec, schema::kRestoreSpec.targetLifecycle) == "Disposable";
}

std::chrono::seconds Restore::cleanup_after() const {
  constexpr std::int64_t kLongestKeep = 86400;  // as for the field
  std::int64_t kept = 0;
  const auto asked = annotations.find(std::string(kKeepCopyAnnotation));
  if (asked != annotations.end() && !secrets_for(*this).empty()) {
    std::from_chars(asked->second.data(), asked->second.data() + asked->second.size(), kept);
  }
  return std::chrono::seconds{std::max(std::clamp<std::int64_t>(kept, 0, kLongestKeep),
                                       count(spec, schema::kRestoreSpec.cleanupAfterSeconds))};
}

std::string Restore::given_account() const {
  return std::string(text_at(spec, schema::kRestoreSpec.serviceAccountName));
}

bool Restore::skips_seal_check() const { return force() && !fresh(); }

bool Restore::owes_cleanup() const {
  return disposable() && status.target && status.target->cleanup != "Complete" &&
         status.administrator_disposition != Disposition::Abandon;
}

bool Restore::has_finalizer(std::string_view finalizer) const {
  return std::find(finalizers.begin(), finalizers.end(), finalizer) != finalizers.end();
}

bool Restore::settled() const {
  const auto said = status.administrator_disposition;
  return status.finished() || said == Disposition::Abandon ||
         (said == Disposition::Resume && status.restart && status.restart->completed_at);
}

std::optional<Disposition> Restore::acknowledged() const {
  const auto found = annotations.find(std::string(kRestoreAcknowledgeAnnotation));
  if (found == annotations.end() || uid.empty() || !found->second.starts_with(uid + "/")) {
    return std::nullopt;
  }
  return parse_disposition(std::string_view(found->second).substr(uid.size() + 1));
}

Result<Restore> parse_restore(Object object) {
  Restore restore;
  restore.key = kube::key_of(object);
  if (restore.key.name.empty() || restore.key.namespace_.empty()) {
    return make_error(ErrorKind::Malformed, "an OpenBaoRestore without a name or a namespace");
  }
  restore.uid = kube::uid_of(object);
  restore.resource_version = kube::resource_version_of(object);
  restore.generation = kube::number_at(object, {"metadata", "generation"});
  restore.deleting = kube::is_deleting(object);
  for (const auto& element : kube::array_at(object, {"metadata", "finalizers"})) {
    if (const auto* finalizer = element.if_string()) {
      restore.finalizers.emplace_back(*finalizer);
    }
  }
  for (const auto& member : object_at(object, {"metadata", "annotations"})) {
    if (const auto* value = member.value().if_string()) {
      restore.annotations.emplace(std::string(member.key()), std::string(*value));
    }
  }
  restore.status = parse_restore_status(object_at(object, {"status"}));
  if (auto* spec = object["spec"].if_object()) {
    restore.spec = std::move(*spec);
  }
  return restore;
}

std::string restore_holder(const Restore& restore) { return "openbaorestore/" + restore.key.name; }

std::string restore_role(const Restore& restore, const Cluster& cluster) {
  if (restore.fresh()) {
    return {};  // what the operator got when it made the cluster: restore_token_secret()
  }
  const auto wanted = trimmed(text_at(restore.spec, schema::kRestoreSpec.jwtAuthRole));
  const bool keeps_token = cluster.has_login_beside_root() &&
                           !text_at(restore.spec, schema::kRestoreSpec.tokenSecretRef.name).empty();
  if (!wanted.empty() || !cluster.oidc() || keeps_token) {
    return wanted;
  }
  const auto made = trimmed(text_at(cluster.spec, schema::kSpec.restore.jwtAuthRole));
  return made.empty() ? std::string(kUsualRole) : made;
}

std::string restore_token_secret(const Restore& restore, const Cluster& cluster) {
  if (restore.fresh()) {
    return root_token_name(cluster);
  }
  return restore_role(restore, cluster).empty()
             ? trimmed(text_at(restore.spec, schema::kRestoreSpec.tokenSecretRef.name))
             : "";
}

std::string restore_image(const Restore& restore,
                          const Cluster& cluster,
                          std::string_view operator_image) {
  return program_image_or(text_at(restore.spec, schema::kRestoreSpec.image),
                          backup_image(cluster, operator_image));
}

}  // namespace baokeeper::api
