#include "backup_rules.hpp"

#include "field_walk.hpp"
#include "restore_test_rules.hpp"
#include "schedule_check.hpp"
#include "target_rules.hpp"
#include "value_checks.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/schedule/schedule.hpp"

#include <deque>

namespace baokeeper::api {
namespace {

using kube::object_at;
using kube::text_at;

std::string check_schedule(const kube::json::value& value) {
  return check_cron(value, "two backups");
}

std::string check_age(const kube::json::value& value) {
  return check_duration(value).empty()
             ? ""
             : "must be a duration such as 168h; days are written as hours";
}

std::vector<FieldRow> make_rows() {
  std::vector<FieldRow> rows{
      {.path = "backup", .shape = Shape::Object},
      {.path = "backup.schedule", .check = check_schedule},
      {.path = "backup.startingDeadlineSeconds",
       .shape = Shape::Integer,
       .check = check_not_negative},
      {.path = "backup.retention", .shape = Shape::Object},
      {.path = "backup.retention.maxCount", .shape = Shape::Integer, .check = check_not_negative},
      {.path = "backup.retention.maxAge", .check = check_age},
      {.path = "backup.jwtAuthRole", .check = check_lines},
      {.path = "backup.tokenSecretRef", .shape = Shape::Object},
      {.path = "backup.tokenSecretRef.name", .check = check_dns_subdomain},
      {.path = "backup.tokenSecretRef.namespace"},
      {.path = "backup.image", .check = check_program_image},
      {.path = "restore", .shape = Shape::Object},
      {.path = "restore.jwtAuthRole", .check = check_lines},
  };
  add_restore_test_rows(rows);
  static auto* const texts = new std::deque<std::string>();
  add_target_rows(rows, *texts, "backup.target");
  return rows;
}

bool has_backup(const Cluster& cluster) { return kube::at(cluster.spec, {"backup"}).is_object(); }

}  // namespace

const std::vector<FieldRow>& backup_rows() {
  // Leaked on purpose: tables point into it, and nothing may outlive it at exit.
  static const auto* const rows = new std::vector<FieldRow>(make_rows());
  return *rows;
}

void check_backup(const Cluster& cluster, Problems& problems) {
  if (!has_backup(cluster)) {
    const bool rolling = kube::flag_at(cluster.spec, {"upgrade", "preUpgradeSnapshot"});
    const bool blue_green =
        spec_fields().find("upgrade.blueGreen")->support == Support::Works &&
        kube::flag_at(cluster.spec, {"upgrade", "blueGreen", "preUpgradeSnapshot"});
    if (rolling || blue_green) {
      invalid(
          problems,
          rolling ? "spec.upgrade.preUpgradeSnapshot" : "spec.upgrade.blueGreen.preUpgradeSnapshot",
          "needs spec.backup: the snapshot goes to its target, with its login; set "
          "spec.backup, or set preUpgradeSnapshot to false");
    }
    return;
  }
  const kube::Object& backup = object_at(cluster.spec, {"backup"});
  const bool hardened = cluster.profile() == Profile::Hardened;
  if (is_missing(backup, "schedule")) {
    invalid(problems,
            "spec.backup.schedule",
            "is needed: five cron fields, such as 0 3 * * * for every day at three");
  }
  check_store_target(object_at(backup, {"target"}), "spec.backup.target", hardened, problems);
  if (backup_role(cluster).empty() && backup_token_secret(cluster).empty()) {
    invalid(problems,
            "spec.backup",
            "has no login: set jwtAuthRole to a role of the mount jwt-operator, or tokenSecretRef "
            "to a Secret with a token");
  }
  check_restore_test(cluster, problems);
  if (hardened && kube::array_at(cluster.spec, {"network", "egressRules"}).empty()) {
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
  const kube::Object& backup = object_at(cluster.spec, {"backup"});
  const auto schedule = schedule::parse_schedule(text_at(backup, {"schedule"}));
  if (schedule.ok() && schedule->shortest_interval() < kAdvisedBackupInterval) {
    notices.push_back({"spec.backup.schedule",
                       "BackupsFrequent",
                       "spec.backup.schedule takes snapshots more often than every hour. Each one "
                       "is a copy of all data; be sure that servers and store have room for it."});
  }
  notice_store_target(object_at(backup, {"target"}), "spec.backup.target", notices);
  if (!backup_role(cluster).empty() && !text_at(backup, {"tokenSecretRef", "name"}).empty()) {
    notices.push_back({"spec.backup.tokenSecretRef",
                       "TokenSecretUnused",
                       "spec.backup.tokenSecretRef is not used, because backups log in with the "
                       "JWT role " +
                           backup_role(cluster) + ". Remove the field."});
  }
  notice_replaced_image("spec.backup.image", text_at(backup, {"image"}), notices);
}

std::vector<FieldProblem> validate_backup(const Cluster& cluster) {
  Problems problems;
  const FieldTable table(backup_rows());
  kube::Object looked_at;
  for (const auto* name : {"backup", "restore"}) {
    if (const auto* block = cluster.spec.if_contains(name)) {
      looked_at[name] = *block;
    }
  }
  walk_fields(table, looked_at, "spec", problems);
  check_backup(cluster, problems);
  return problems;
}

std::vector<FieldProblem> backup_notices(const Cluster& cluster) {
  Problems found;
  notice_backup(cluster, found);
  return found;
}

}  // namespace baokeeper::api
