#include "baokeeper/api/restore_test.hpp"

#include "../member_codec.hpp"

#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

namespace baokeeper::api {
namespace {

using kube::object_at;
using kube::text_at;

std::optional<ActiveRestoreTest> active_test(const Object& from) {
  ActiveRestoreTest active{.namespace_ = text(from, "namespace"),
                           .name = text(from, "name"),
                           .uid = text(from, "uid"),
                           .key = text(from, "key"),
                           .digest = text(from, "digest"),
                           .size = count(from, "size"),
                           .cluster_id = text(from, "clusterID"),
                           .version = text(from, "version"),
                           .started_at = time(from, "startedAt").value_or(WallTime{})};
  return active.name.empty() ? std::nullopt : std::optional(std::move(active));
}

std::optional<LastRestoreTest> last_test(const Object& from) {
  LastRestoreTest last{.name = text(from, "name"),
                       .namespace_ = text(from, "namespace"),
                       .key = text(from, "key"),
                       .digest = text(from, "digest"),
                       .passed = text_at(from, {"outcome"}) == "Passed",
                       .reason = Reason::from_text(text(from, "reason")),
                       .message = text(from, "message"),
                       .finished_at = time(from, "finishedAt").value_or(WallTime{})};
  return last.name.empty() ? std::nullopt : std::optional(std::move(last));
}

Object to_json(const ActiveRestoreTest& active) {
  Object object{{"namespace", active.namespace_},
                {"name", active.name},
                {"key", active.key},
                {"startedAt", format_rfc3339(active.started_at)}};
  put(object, "uid", active.uid);
  put(object, "digest", active.digest);
  put(object, "size", active.size);
  put(object, "clusterID", active.cluster_id);
  put(object, "version", active.version);
  return object;
}

Object to_json(const LastRestoreTest& last) {
  Object object{{"name", last.name},
                {"outcome", last.passed ? "Passed" : "Failed"},
                {"finishedAt", format_rfc3339(last.finished_at)}};
  put(object, "namespace", last.namespace_);
  put(object, "key", last.key);
  put(object, "digest", last.digest);
  put(object, "reason", last.reason);
  put(object, "message", last.message);
  return object;
}

void forget_identity(Object& target) {
  erase_at(target, schema::kStoreTarget.credentialsSecretRef);
  erase_at(target, schema::kStoreTarget.roleArn);
  erase_at(target, schema::kStoreTarget.workloadIdentity);
  erase_at(target, schema::kStoreTarget.s3.roleArn);
}

}  // namespace

std::optional<RestoreTestSpec> restore_test_spec(const Cluster& cluster) {
  if (!at(cluster.spec, schema::kSpec.backup.restoreTest).is_object()) {
    return std::nullopt;
  }
  const Object& from = object_at(cluster.spec, schema::kSpec.backup.restoreTest);
  RestoreTestSpec spec;
  spec.schedule = trimmed(text_at(from, schema::kRestoreTest.schedule));
  spec.every_backups = count(from, schema::kRestoreTest.everySuccessfulBackups);
  spec.namespace_ = trimmed(text_at(from, schema::kRestoreTest.namespace_));
  spec.largest_size = count(from, schema::kRestoreTest.maxSnapshotSizeBytes);
  spec.cleanup_after = std::chrono::seconds(count(from, schema::kRestoreTest.cleanupAfterSeconds));
  spec.target = object_at(cluster.spec, schema::kSpec.backup.target);
  spec.account = trimmed(text_at(from, schema::kRestoreTest.serviceAccountName));
  if (!spec.account.empty()) {
    forget_identity(spec.target);  // a test with an account of its own never gets the writer's
  }
  for (const auto own :
       {name_of(schema::kRestoreTest.roleArn), name_of(schema::kRestoreTest.workloadIdentity)}) {
    if (const auto* value = from.if_contains(own); value != nullptr && !spec.account.empty()) {
      spec.target[own] = *value;
    }
  }
  spec.credentials_secret = trimmed(text_at(from, schema::kRestoreTest.credentialsSecretRef.name));
  if (!spec.credentials_secret.empty()) {
    put_at(spec.target, schema::kStoreTarget.credentialsSecretRef) =
        Object{{"name", spec.credentials_secret}};
  } else {
    spec.credentials_secret =
        trimmed(text_at(spec.target, schema::kStoreTarget.credentialsSecretRef.name));
  }
  spec.cluster_template = object_at(from, schema::kRestoreTest.clusterTemplate);
  spec.version = trimmed(text_at(spec.cluster_template, schema::kClusterTemplate.version));
  spec.image = trimmed(text_at(spec.cluster_template, schema::kClusterTemplate.image));
  const auto seal = text_at(spec.cluster_template, schema::kClusterTemplate.unseal.type);
  spec.static_seal = seal.empty() || seal == "static";
  return spec;
}

RestoreTestStatus restore_test_status(const Object& from) {
  return {.active = active_test(object_at(from, {"active"})),
          .last = last_test(object_at(from, {"last"})),
          .last_success = time(from, "lastSuccessTime"),
          .last_scheduled = time(from, "lastScheduledAt"),
          .last_backup_count = count(from, "lastBackupCount"),
          .schedule_hash = text(from, "scheduleHash"),
          .next_scheduled = time(from, "nextScheduledTest"),
          .conditions = parse_conditions(kube::at(from, {"conditions"}))};
}

Object to_json(const RestoreTestStatus& test) {
  Object object;
  if (test.active) {
    object["active"] = to_json(*test.active);
  }
  if (test.last) {
    object["last"] = to_json(*test.last);
  }
  put(object, "lastSuccessTime", test.last_success);
  put(object, "lastScheduledAt", test.last_scheduled);
  put(object, "lastBackupCount", test.last_backup_count);
  put(object, "scheduleHash", test.schedule_hash);
  put(object, "nextScheduledTest", test.next_scheduled);
  if (!test.conditions.empty()) {
    object["conditions"] = to_json(test.conditions);
  }
  return object;
}

std::string restore_test_of(const ClusterKey& cluster, std::string_view uid) {
  return fmt::format("{}/{}/{}", cluster.namespace_, cluster.name, uid);
}

}  // namespace baokeeper::api
