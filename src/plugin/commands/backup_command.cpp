// kubectl baokeeper backup: asks for one, and sees whether it came.
#include "../run.hpp"
#include "change.hpp"
#include "cluster_status.hpp"
#include "follow.hpp"

#include "baokeeper/api/backup/retry.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/sentences.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

using kube::Object;
using kube::text_at;

/// What the operator refuses in spec.backup as it is now, or nothing: no backup begins before that
/// is put right, and `status.backup` does not tell of it.
std::optional<api::RankedProblem> refusal(const Object& cluster) {
  const api::Condition degraded = condition_of(cluster, "Degraded");
  const bool of_now =
      degraded.observed_generation == kube::number_at(cluster, {"metadata", "generation"});
  if (!of_now || !holds(cluster, "Degraded")) {
    return std::nullopt;
  }
  // The problem does not name the field, so the plugin runs the operator's validation itself.
  const auto parsed = api::parse_cluster(cluster);
  const auto fields = parsed ? api::validate(*parsed) : std::vector<api::FieldProblem>();
  if (fields.empty() || !fields.front().path.starts_with("spec." + path_of(schema::kSpec.backup))) {
    return std::nullopt;
  }
  const auto problems = problems_of(cluster);
  const auto found =
      std::ranges::find(problems, fields.front().reason, &api::RankedProblem::reason);
  return found == problems.end() ? std::nullopt : std::optional(*found);
}

/// A backup that is blocked for this reason does not start by waiting.
bool needs_user(const api::BlockedBackup& blocked) {
  return api::lacks_credentials(blocked) || blocked.reason == "BackupSecretUnreadable" ||
         blocked.reason == "RestoreUnknown";
}

/// Before, status told of the last backup and the last failure; what differs afterwards is new.
Progress judge_backup(const Object& cluster,
                      const api::BackupStatus& before,
                      std::string_view asked,
                      Time now,
                      const std::string& flags) {
  using End = Progress::End;
  const api::BackupStatus backup = read_status(cluster).backup;
  const api::BlockedBackup blocked = backup.blocked.value_or(api::BlockedBackup{});
  if (backup.active) {
    return {End::NotYet, "Job " + backup.active->job + " takes the snapshot"};
  }
  if (flag_at(cluster, schema::kOpenBaoCluster.spec.paused)) {
    return {End::Badly,
            "The cluster is paused, so no backup begins.",
            "let the operator go on: " +
                command_for("resume", text_at(cluster, {"metadata", "name"}), flags)};
  }
  if (backup.last_handled_manual_trigger == asked) {
    if (backup.last_backup && backup.last_backup != before.last_backup) {
      return {End::Well,
              "The backup is stored: " + backup.last_backup_name + ", " +
                  bytes(backup.last_backup_size) + "."};
    }
    if (backup.last_failure != before.last_failure) {
      if (coming_backup_retry(cluster, now)) {
        return {End::NotYet,
                "an attempt failed, and another follows: " + backup.last_failure_reason + ": " +
                    backup.last_failure_message};
      }
      return {End::Badly,
              "The backup failed: " + backup.last_failure_reason + ": " +
                  as_sentence(backup.last_failure_message),
              "correct that, then ask for another one.\nMore about it: kubectl baokeeper explain " +
                  printable(backup.last_failure_reason),
              {"BackupFailed", "BackupStoreShared", "OtherDataInStore"}};
    }
  }
  if (needs_user(blocked)) {
    return {End::Badly,
            "The backup cannot begin: " + as_sentence(blocked.message),
            "put that right; the backup then begins by itself.",
            {"BackupBlocked", "RestoreUnknown"}};
  }
  if (const auto refused = refusal(cluster)) {
    return {End::Badly,
            "The backup cannot begin: " + as_sentence(refused->message),
            "put that right; the backup then begins by itself.",
            {refused->reason}};
  }
  return {End::NotYet,
          blocked.message.empty() ? "waits for the operator" : "waits: " + blocked.message};
}

}  // namespace

int run_backup(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const std::string flags = repeated_flags(request);
  const auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return kNotDone;
  }
  if (!at(*cluster, schema::kOpenBaoCluster.spec.backup).is_object()) {
    return fail(world,
                name + " has no spec.backup, so there is no place for a backup. Set it first; " +
                    manual_page("docs/operations/backup.md") +
                    " has an example for each object store.");
  }
  if (!may_ask_for(world, api::Action::Backup, *cluster)) {
    return kNotDone;
  }
  const std::string asked = world.token();
  if (const auto answer = annotate(world, name, api::kTriggerBackupAnnotation, asked);
      !answer.ok()) {
    return fail(world, explain(answer, "ask for a backup", flags));
  }
  if (!request.has("wait")) {
    world.out << paragraph(
        "",
        "A backup of " + name + " is asked for. How it went: " + command_for("status", name, flags),
        0);
    return kDone;
  }
  const api::BackupStatus before = read_status(*cluster).backup;
  return follow(world, request, name, [&](const Object& now_there, Time now) {
    return judge_backup(now_there, before, asked, now, flags);
  });
}

}  // namespace baokeeper::plugin
