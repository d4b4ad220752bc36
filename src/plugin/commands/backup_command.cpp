// kubectl baokeeper backup: asks for one, and sees whether it came.
#include "../run.hpp"
#include "change.hpp"
#include "follow.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/sentences.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

using kube::at;
using kube::Object;
using kube::text_at;

/// What the operator refuses in spec.backup as it is now, or nothing: no backup begins before that
/// is put right, and `status.backup` does not tell of it.
std::string_view refusal(const Object& cluster) {
  const Object& degraded = condition_of(cluster, "Degraded");
  const bool of_now = kube::number_at(degraded, {"observedGeneration"}) ==
                      kube::number_at(cluster, {"metadata", "generation"});
  if (!of_now || !holds(cluster, "Degraded")) {
    return {};
  }
  // The condition does not name the field, so the plugin runs the operator's validation itself.
  const auto parsed = api::parse_cluster(cluster);
  const auto problems = parsed ? api::validate(*parsed) : std::vector<api::FieldProblem>();
  const bool refused = !problems.empty() &&
                       problems.front().path.starts_with("spec." + path_of(schema::kSpec.backup)) &&
                       problems.front().reason == text_at(degraded, {"reason"});
  return refused ? text_at(degraded, {"message"}) : std::string_view{};
}

/// Before, status told of the last backup and the last failure; what differs afterwards is new.
Progress judge_backup(const Object& cluster,
                      const Object& before,
                      std::string_view asked,
                      const std::string& flags) {
  using End = Progress::End;
  const Object& backup = kube::object_at(cluster, {"status", "backup"});
  const auto fresh = [&](std::string_view member) {
    return text_at(backup, {member}) != text_at(before, {member});
  };
  if (at(backup, {"active"}).is_object()) {
    return {End::NotYet,
            "Job " + std::string(text_at(backup, {"active", "job"})) + " takes the snapshot"};
  }
  if (flag_at(cluster, schema::kOpenBaoCluster.spec.paused)) {
    return {End::Badly,
            "The cluster is paused, so no backup begins.",
            "let the operator go on: " +
                command_for("resume", text_at(cluster, {"metadata", "name"}), flags)};
  }
  if (text_at(backup, {"lastHandledManualTrigger"}) == asked) {
    if (fresh("lastBackupTime")) {
      return {End::Well,
              "The backup is stored: " + std::string(text_at(backup, {"lastBackupName"})) + ", " +
                  bytes(kube::number_at(backup, {"lastBackupSize"})) + "."};
    }
    if (fresh("lastFailureTime")) {
      return {End::Badly,
              "The backup failed: " + std::string(text_at(backup, {"lastFailureReason"})) + ": " +
                  as_sentence(text_at(backup, {"lastFailureMessage"})),
              "put that right, then ask for another one. Each reason is in " +
                  manual_page("docs/operations/backup.md") + "."};
    }
  }
  if (const auto reason = text_at(backup, {"blocked", "reason"});
      reason.starts_with("BackupSecret") || reason == "BackupLoginMissing" ||
      reason == "RestoreUnknown") {
    return {End::Badly,
            "The backup cannot begin: " + as_sentence(text_at(backup, {"blocked", "message"})),
            "put that right; the backup then begins by itself."};
  }
  if (const auto refused = refusal(cluster); !refused.empty()) {
    return {End::Badly,
            "The backup cannot begin: " + as_sentence(refused),
            "put that right; the backup then begins by itself."};
  }
  const auto blocked = text_at(backup, {"blocked", "message"});
  return {End::NotYet,
          blocked.empty() ? "waits for the operator" : "waits: " + std::string(blocked)};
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
  const Object before = kube::object_at(*cluster, {"status", "backup"});
  return follow(world, request, name, [&](const Object& now_there, Time) {
    return judge_backup(now_there, before, asked, flags);
  });
}

}  // namespace baokeeper::plugin
