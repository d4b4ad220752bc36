#include "baokeeper/api/restore_test.hpp"

#include "../member_codec.hpp"

#include "baokeeper/api/status_tables.hpp"

#include <fmt/format.h>

namespace baokeeper::api {
namespace {

constexpr std::pair<std::string_view, bool> kTestOutcomes[] = {
    {"Passed", true},
    {"Failed", false},
};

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

void describe(MemberTable& table, ActiveRestoreTest& active) {
  const auto& key = schema::kRestoreTestStatus.active;
  table.add(key.namespace_, active.namespace_, Write::Always);
  table.add(key.name, active.name, Write::Always);
  table.add(key.key, active.key, Write::Always);
  table.add(key.startedAt, active.started_at, Write::Always);
  table.add(key.uid, active.uid);
  table.add(key.digest, active.digest);
  table.add(key.size, active.size);
  table.add(key.clusterID, active.cluster_id);
  table.add(key.version, active.version);
  table.add(key.sealKeyID, active.seal_key_id);
  table.require(!active.name.empty());
}

void describe(MemberTable& table, LastRestoreTest& last) {
  const auto& key = schema::kRestoreTestStatus.last;
  table.add(key.name, last.name, Write::Always);
  table.add_named(key.outcome, last.passed, kTestOutcomes);
  table.add(key.finishedAt, last.finished_at, Write::Always);
  table.add(key.namespace_, last.namespace_);
  table.add(key.key, last.key);
  table.add(key.digest, last.digest);
  table.add(key.reason, last.reason);
  table.add(key.message, last.message);
  table.require(!last.name.empty());
}

void describe(MemberTable& table, RestoreTestStatus& test) {
  const auto& key = schema::kRestoreTestStatus;
  table.add(key.active, test.active);
  table.add(key.last, test.last);
  table.add(key.lastSuccessTime, test.last_success);
  table.add(key.lastScheduledAt, test.last_scheduled);
  table.add(key.lastBackupCount, test.last_backup_count);
  table.add(key.scheduleHash, test.schedule_hash);
  table.add(key.nextScheduledTest, test.next_scheduled);
  add_conditions(table, key.conditions, test.conditions);
}

RestoreTestStatus restore_test_status(const Object& from) {
  return MemberTable::read<RestoreTestStatus>(from);
}

Object to_json(const RestoreTestStatus& test) { return MemberTable::write(test); }

std::string restore_test_of(const ClusterKey& cluster, std::string_view uid) {
  return fmt::format("{}/{}/{}", cluster.namespace_, cluster.name, uid);
}

}  // namespace baokeeper::api
