#include "scenario/promises/undo_invariants.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/job/snapshot_report.hpp"
#include "baokeeper/snapshot/object_key.hpp"

namespace baokeeper::scenario {
namespace {

using kube::text_at;

bool has_backup(const kube::Object& cluster) {
  return kube::at(cluster, {"spec", "backup"}).is_object();
}

bool is_false(const kube::json::value& value) { return value.is_bool() && !value.get_bool(); }

bool backups_can_work(const kube::Object& object) {
  const auto cluster = api::parse_cluster(object);
  return cluster && has_backup(object) && api::validate(*cluster).empty() &&
         !(api::backup_role(*cluster) + api::backup_token_secret(*cluster)).empty() &&
         kube::at(object, {"spec", "operatorImageVerification"}).is_null();
}

std::string rule_of_claim(World& world, const kube::Object& restore, const kube::Object& cluster) {
  const auto& undo = kube::object_at(restore, {"status", "undo"});
  if (snapshot::is_pre_restore(text_at(restore, {"status", "submissionClaim", "key"}))) {
    return "chose a snapshot that was taken before a restore";
  }
  const bool may_lack = !text_at(undo, {"unavailable"}).empty() || !has_backup(cluster);
  return may_lack || is_in_store(world, kube::object_at(undo, {"snapshot"}))
             ? ""
             : "replaces data of which no snapshot was taken first";
}

std::string rule_of_restore(World& world, const kube::Object& before, const kube::Object& restore) {
  const kube::Object cluster = world.server.object(
      {kube::kOpenBaoClusters,
       {kube::key_of(restore).namespace_, std::string(text_at(restore, {"spec", "cluster"}))}});
  const auto& was = kube::object_at(before, {"status"});
  const auto& status = kube::object_at(restore, {"status"});
  const bool into_empty = kube::at(restore, {"spec", "clusterTemplate"}).is_object() ||
                          !kube::annotation_of(restore, "openbao.org/restore-replaces").empty();
  if (kube::at(status, {"submissionClaim"}).is_object() && !was.contains("submissionClaim")) {
    return rule_of_claim(world, restore, into_empty ? kube::Object() : cluster);
  }
  const auto& snapshot = kube::object_at(status, {"undo", "snapshot"});
  const bool lacks = !text_at(status, {"undo", "unavailable"}).empty();
  if (lacks && text_at(was, {"undo", "unavailable"}).empty() && !snapshot.contains("failedAt") &&
      !is_false(kube::at(restore, {"spec", "preRestoreSnapshot"})) && backups_can_work(cluster)) {
    return "goes on without having tried to take a snapshot";
  }
  const auto phase = text_at(status, {"phase"});
  const bool ends = phase != text_at(was, {"phase"}) ||
                    (status.contains("completionTime") && !was.contains("completionTime"));
  if (into_empty || !ends || !status.contains("submissionClaim")) {
    return "";
  }
  const auto says = [&status](std::string_view words) {
    return text_at(status, {"message"}).find(words) != std::string_view::npos;
  };
  if (snapshot.contains("completedAt")) {
    return says(text_at(snapshot, {"key"})) || says("Nothing was sent")
               ? ""
               : "ends without the way to undo it";
  }
  return !lacks || phase == "Failed" || says("cannot be undone")
             ? ""
             : "ends without saying that it cannot be undone";
}

std::string rule_of_cluster(World& world, const kube::Object& before, const kube::Object& cluster) {
  const auto& backup = kube::object_at(cluster, {"status", "backup"});
  if (snapshot::is_pre_restore(text_at(backup, {"lastBackupName"})) ||
      snapshot::is_pre_restore(text_at(backup, {"restoreTest", "active", "key"}))) {
    return "takes a snapshot from before a restore for its latest";
  }
  const auto& run = kube::object_at(cluster, {"status", "blueGreen"});
  const auto was = text_at(before, {"status", "blueGreen", "phase"});
  const bool deploys =
      (was == "Preflight" || was == "Snapshot") && text_at(run, {"phase"}) == "DeployingGreen";
  return deploys && owes_snapshot(cluster, true) &&
                 !is_in_store(world, kube::object_at(run, {"snapshot"}))
             ? "deploys Green before the snapshot was in the store"
             : "";
}

std::string rule_of_pod(const kube::Object& pod) {
  if (kube::label_of(pod, api::kBackupTypeLabel) != snapshot::kPreRestoreLabel) {
    return "";
  }
  for (const auto& container : kube::array_at(pod, {"status", "containerStatuses"})) {
    const auto report = job::parse_snapshot_report(
        text_at(container.as_object(), {"state", "terminated", "message"}));
    if (report && report->deleted_count > 0) {
      return "deleted snapshots before a restore";
    }
  }
  return "";
}

}  // namespace

bool owes_snapshot(const kube::Object& cluster, bool blue_green) {
  const auto& any = kube::at(cluster, {"spec", "upgrade", "preUpgradeSnapshot"});
  const auto& own =
      blue_green ? kube::at(cluster, {"spec", "upgrade", "blueGreen", "preUpgradeSnapshot"}) : any;
  const auto is_true = [](const auto& value) { return value.is_bool() && value.get_bool(); };
  return is_true(any) || is_true(own) || (has_backup(cluster) && !is_false(any) && !is_false(own));
}

bool is_in_store(World& world, const kube::Object& snapshot) {
  const std::string key(text_at(snapshot, {"key"}));
  const auto& stored = world.objects.objects();
  return snapshot.contains("completedAt") && stored.contains(key) &&
         stored.contains(snapshot::manifest_key(key));
}

std::string broken_undo_rule(World& world, const sim::Change& change) {
  if (change.type != sim::Change::Type::Modified) {
    return "";
  }
  std::string rule;
  if (change.ref.resource == kube::kOpenBaoRestores) {
    rule = rule_of_restore(world, *change.before, *change.object);
  } else if (change.ref.resource == kube::kOpenBaoClusters) {
    rule = rule_of_cluster(world, *change.before, *change.object);
  } else if (change.ref.resource == kube::kPods) {
    rule = rule_of_pod(*change.object);
  }
  return rule.empty() ? rule : change.ref.key.name + " " + rule;
}

}  // namespace baokeeper::scenario
