#include "backup_rules.hpp"

#include "field_walk.hpp"
#include "restore_test_rules.hpp"
#include "schedule_check.hpp"
#include "target_rules.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/exposure.hpp"
#include "baokeeper/schedule/schedule.hpp"

#include <deque>

namespace baokeeper::api {
namespace {

using schema::kSpec;

std::string check_schedule(const kube::json::value& value) {
  return check_cron(value, "two backups");
}

std::string check_age(const kube::json::value& value) {
  return check_duration(value).empty()
             ? ""
             : "must be a duration such as 168h; days are written as hours";
}

bool has_backup(const Cluster& cluster) { return at(cluster.spec, kSpec.backup).is_object(); }

}  // namespace

void add_backup_rules(FieldTable& table) {
  table.add({
      {kSpec.backup.schedule, check_schedule},
      {kSpec.backup.startingDeadlineSeconds, check_not_negative},
      {kSpec.backup.retention.maxCount, check_not_negative},
      {kSpec.backup.retention.maxAge, check_age},
      {kSpec.backup.jwtAuthRole, check_lines},
      {kSpec.backup.tokenSecretRef.name, check_dns_subdomain},
      {kSpec.backup.image, check_program_image},
      {kSpec.restore.jwtAuthRole, check_lines},
  });
  add_restore_test_rules(table);
  add_target_rules(table, kSpec.backup.target);
}

void check_backup(const Cluster& cluster, Problems& problems) {
  if (!has_backup(cluster)) {
    const bool rolling = flag_at(cluster.spec, kSpec.upgrade.preUpgradeSnapshot);
    const bool blue_green =

        flag_at(cluster.spec, kSpec.upgrade.blueGreen.preUpgradeSnapshot);
    if (rolling || blue_green) {
      invalid(
          problems,
          rolling ? "spec.upgrade.preUpgradeSnapshot" : "spec.upgrade.blueGreen.preUpgradeSnapshot",
          "needs spec.backup: the snapshot goes to its target, with its login; set "
          "spec.backup, or set preUpgradeSnapshot to false");
    }
    return;
  }
  const kube::Object& backup = object_at(cluster.spec, kSpec.backup);
  const bool hardened = cluster.profile() == Profile::Hardened;
  if (is_missing(backup, schema::kBackup.schedule)) {
    invalid(problems,
            "spec.backup.schedule",
            "is needed: five cron fields, such as 0 3 * * * for every day at three");
  }
  check_store_target(
      object_at(backup, schema::kBackup.target), "spec.backup.target", hardened, problems);
  if (backup_role(cluster).empty() && backup_token_secret(cluster).empty() &&
      !will_get_login(cluster)) {
    invalid(problems,
            "spec.backup",
            "has no login: run kubectl baokeeper create-login " + cluster.key.name + " -n " +
                cluster.key.namespace_ +
                ", or set jwtAuthRole to a role of the mount jwt-operator, or tokenSecretRef to a "
                "Secret with a token");
  }
  check_restore_test(cluster, problems);
  if (hardened && policy_mode(cluster) == PolicyMode::Enabled &&
      array_at(cluster.spec, kSpec.network.egressRules).empty()) {
    problems.push_back({"spec.network.egressRules",
                        kEgressRulesRequired,
                        "spec.network.egressRules must let the Jobs reach the object store, "
                        "because a Hardened cluster reaches nothing else"});
  }
}

void notice_backup(const Cluster& cluster, Problems& notices) {
  if (!has_backup(cluster)) {
    return;
  }
  const kube::Object& backup = object_at(cluster.spec, kSpec.backup);
  const auto schedule = schedule::parse_schedule(text_at(backup, schema::kBackup.schedule));
  if (schedule.ok() && schedule->shortest_interval() < kAdvisedBackupInterval) {
    notices.push_back({"spec.backup.schedule",
                       "BackupsFrequent",
                       "spec.backup.schedule takes snapshots more often than every hour. Each one "
                       "is a copy of all data; be sure that servers and store have room for it."});
  }
  notice_store_target(object_at(backup, schema::kBackup.target), "spec.backup.target", notices);
  if (!backup_role(cluster).empty() &&
      !text_at(backup, schema::kBackup.tokenSecretRef.name).empty()) {
    notices.push_back({"spec.backup.tokenSecretRef",
                       "TokenSecretUnused",
                       "spec.backup.tokenSecretRef is not used, because backups log in with the "
                       "JWT role " +
                           backup_role(cluster) + ". Remove the field."});
  }
  notice_replaced_image("spec.backup.image", text_at(backup, schema::kBackup.image), notices);
}

}  // namespace baokeeper::api
