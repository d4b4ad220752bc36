#include "restore_test_rules.hpp"

#include "schedule_check.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/restore_test.hpp"

namespace baokeeper::api {
namespace {

constexpr std::int64_t kMostBackups = 10'000;
constexpr std::int64_t kLongestInspection = 86'400;
constexpr const char* kPath = "spec.backup.restoreTest";

std::int64_t whole(const kube::json::value& value) {
  boost::system::error_code error;
  return value.to_number<std::int64_t>(error);
}

std::string check_test_schedule(const kube::json::value& value) {
  return check_cron(value, "two restore tests");
}

std::string check_backup_count(const kube::json::value& value) {
  return whole(value) >= 1 && whole(value) <= kMostBackups ? "" : "must be from 1 to 10000";
}

std::string check_inspection(const kube::json::value& value) {
  return whole(value) >= 0 && whole(value) <= kLongestInspection
             ? ""
             : "must be from 0 to 86400 seconds";
}

/// What a restore with this template could not make is told in the words of the test.
void check_template(const kube::Object& wanted, Problems& problems) {
  constexpr std::string_view kThere = "spec.clusterTemplate";
  const std::string here = std::string(kPath) + ".clusterTemplate";
  Restore draft;
  draft.key = {"a", "a"};
  put_at(draft.spec, schema::kRestoreSpec.cluster) = "a";
  put_at(draft.spec, schema::kRestoreSpec.force) = true;
  put_at(draft.spec, schema::kRestoreSpec.targetLifecycle) = "Disposable";
  put_at(draft.spec, schema::kRestoreSpec.source.expectedClusterID) = "a";
  put_at(draft.spec, schema::kRestoreSpec.source.expectedVersion) =
      text_at(wanted, schema::kClusterTemplate.version);
  put_at(draft.spec, schema::kRestoreSpec.clusterTemplate) = wanted;
  for (auto& problem : validate_target(draft)) {
    if (!problem.path.starts_with(kThere)) {
      continue;  // what is beside the template is ours
    }
    problem.path.replace(0, kThere.size(), here);
    for (auto at = problem.message.find(kThere); at != std::string::npos;
         at = problem.message.find(kThere, at + here.size())) {
      problem.message.replace(at, kThere.size(), here);
    }
    problems.push_back(std::move(problem));
  }
}

}  // namespace

void add_restore_test_rules(FieldTable& table) {
  const auto& test = schema::kSpec.backup.restoreTest;
  table.add({
      {test.schedule, check_test_schedule},
      {test.everySuccessfulBackups, check_backup_count},
      {test.namespace_, check_dns_label},
      {test.credentialsSecretRef.name, check_dns_subdomain},
      {test.serviceAccountName, check_dns_subdomain},
      {test.roleArn, check_lines},
      {test.cleanupAfterSeconds, check_inspection},
      {test.maxSnapshotSizeBytes, check_snapshot_size},
      {test.scratchVolume.storageClassName, check_dns_subdomain},
      {test.isolation.kmsCIDRs, check_narrow_networks},
      {.field = test.clusterTemplate, .opaque = true},
      // A rehearsal's copy has the same settings.
      {schema::kSpec.upgrade.rehearsal.scratchVolume.storageClassName, check_dns_subdomain},
      {schema::kSpec.upgrade.rehearsal.isolation.kmsCIDRs, check_narrow_networks},
  });
}

void check_restore_test(const Cluster& cluster, Problems& problems) {
  const auto spec = restore_test_spec(cluster);
  if (!spec) {
    return;
  }
  const kube::Object& from = object_at(cluster.spec, schema::kSpec.backup.restoreTest);
  const bool scheduled = !is_missing(from, schema::kRestoreTest.schedule);
  const bool counted = spec->every_backups > 0;
  if (scheduled == counted) {
    invalid(problems,
            std::string(kPath) + ".schedule",
            scheduled ? "and everySuccessfulBackups exclude each other: remove one of them"
                      : "or everySuccessfulBackups is needed: five cron fields such as 0 4 * * 0, "
                        "or a number of backups");
  }
  if (is_missing(from, schema::kRestoreTest.namespace_)) {
    invalid(problems,
            std::string(kPath) + ".namespace",
            "is needed: the namespace in which snapshots are restored for a test");
  }
  const std::string path = std::string(kPath) + ".clusterTemplate";
  for (const auto* identity :
       schema::Fields{&schema::kRestoreTest.roleArn, &schema::kRestoreTest.workloadIdentity}) {
    if (spec->account.empty() && !is_missing(from, *identity)) {
      invalid(problems,
              std::string(kPath) + "." + path_of(*identity),
              "needs serviceAccountName: a cloud trusts an account by its name, and the one that "
              "the operator makes has another name in every test");
    }
  }
  kube::Object wanted = spec->cluster_template;
  if (spec->version.empty()) {
    put_at(wanted, schema::kClusterTemplate.version) = cluster.version();  // of the next snapshot
    if (!spec->image.empty()) {
      invalid(
          problems, path + ".version", "is needed with image: say which version that image has");
    }
  }
  if (!at(from, schema::kRestoreTest.clusterTemplate).is_object()) {
    invalid(problems, path, "is needed: storage, tls and unseal of the copy");
    return;
  }
  check_template(wanted, problems);
  if (!at(wanted, schema::kClusterTemplate.unseal).is_object()) {
    invalid(
        problems, path + ".unseal", "is needed: the seal of the snapshots, such as type static");
  }
  const auto mode = text_at(wanted, schema::kClusterTemplate.tls.mode);
  if (!flag_at(wanted, schema::kClusterTemplate.tls.enabled) ||
      (!mode.empty() && mode != "OperatorManaged")) {
    invalid(problems,
            path + ".tls",
            "must have enabled: true and mode OperatorManaged, because each test makes a new "
            "cluster, for which nobody has certificates");
  }
}

}  // namespace baokeeper::api
