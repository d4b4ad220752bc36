#include "scenario/commands/backup_commands.hpp"

#include "scenario/stage.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/job/snapshot_report.hpp"
#include "baokeeper/objectstore/problem.hpp"
#include "baokeeper/resources/backup_job.hpp"
#include "baokeeper/snapshot/manifest.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <fmt/format.h>

#include <map>

namespace baokeeper::scenario {
namespace {

namespace json = boost::json;
using kube::text_at;

kube::Ref backed_up_cluster(const std::string& name) {
  return {kube::kOpenBaoClusters, {World::kNamespace, name}};
}

bool is_store_check(const kube::Object& job) {
  return kube::label_of(job, api::kBackupTypeLabel) == resources::kStoreCheckType;
}

bool is_backup(const kube::Object& job) {
  return kube::label_of(job, api::kComponentLabel) == api::kBackupComponent && !is_store_check(job);
}

std::string argument(const kube::Object& job, std::string_view flag) {
  const auto& containers = kube::array_at(job, {"spec", "template", "spec", "containers"});
  const auto start = fmt::format("--{}=", flag);
  for (const auto& word : kube::array_at(containers.at(0).as_object(), {"args"})) {
    if (word.as_string().starts_with(start)) {
      return std::string(word.as_string()).substr(start.size());
    }
  }
  return {};
}

job::SnapshotReport good_report(const kube::Object& job) {
  job::SnapshotReport report;
  report.operation = argument(job, "operation");
  report.key = kube::annotation_of(job, api::kBackupKeyAnnotation);
  report.cluster_id = "5f1c8e0a-0000-4000-8000-000000000001";
  report.version = "2.6.2";
  report.size = 17400;
  report.digest = "sha256:" + std::string(64, 'a');
  report.index = 42;
  report.duration = std::chrono::milliseconds{300};
  return report;
}

std::string time_text(const kube::Object& object, std::string_view member) {
  const auto text = text_at(object, {member});
  return text.empty() ? "-" : std::string(text);
}

}  // namespace

World& BackupCommands::world() { return stage_.world(); }

kube::Object BackupCommands::status_of(const std::string& name) {
  return kube::object_at(world().object(kube::kOpenBaoClusters, name), {"status", "backup"});
}

std::optional<std::string> BackupCommands::perform(const std::string& name,
                                                   std::istringstream& arguments) {
  using Command = std::string (BackupCommands::*)(Arguments&);
  static const std::map<std::string, Command> commands = {
      {"ask-backup", &BackupCommands::ask},
      {"snapshot-jobs", &BackupCommands::ends},
      {"backup-job", &BackupCommands::foreign},
      {"credentials", &BackupCommands::credentials},
      {"backups", &BackupCommands::show},
      {"backup-jobs", &BackupCommands::jobs},
      {"lose-jobs", &BackupCommands::lose_jobs},
      {"store", &BackupCommands::store},
      {"store-fails", &BackupCommands::store_fails},
      {"store-away", &BackupCommands::store_away},
      {"store-quota", &BackupCommands::store_quota},
      {"spoil-snapshots", &BackupCommands::spoil_snapshots},
  };
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional((this->*found->second)(arguments));
}

/// ask-backup NAME VALUE: somebody sets the annotation that asks for a backup.
std::string BackupCommands::ask(Arguments& arguments) {
  std::string name, value;
  arguments >> name >> value;
  world().server.edit(
      backed_up_cluster(name),
      [&value](kube::Object& object) {
        kube::make_at(object, {"metadata", "annotations"})[api::kTriggerBackupAnnotation] = value;
      },
      "",
      "somebody");
  return {};
}

std::optional<sim::JobOutcome> BackupCommands::outcome_of(const kube::Object& job) {
  if ((!is_backup(job) && !is_store_check(job)) || end_ == "really") {
    return std::nullopt;
  }
  sim::JobOutcome outcome;
  if (is_store_check(job)) {  // it finds the data that the played backups report
    const job::SnapshotReport good = good_report(job);
    outcome.after = std::chrono::seconds{0};
    outcome.succeeded = true;
    outcome.message = job::to_termination_message(job::SnapshotReport{
        .operation = good.operation, .cluster_id = good.cluster_id, .check = true});
    return outcome;
  }
  outcome.after = end_ == "slowly"    ? std::chrono::minutes{10}
                  : end_ == "at-once" ? std::chrono::seconds{0}
                                      : std::chrono::seconds{1};
  job::SnapshotReport report = good_report(job);
  if (end_ == "badly") {
    report = {.operation = report.operation,
              .failure = job::SnapshotFailure::Storage,
              .reason = Reason::from_text(reason_),
              .message = "The object store does not take it."};
  }
  const bool good = end_ == "well" || end_ == "slowly" || end_ == "at-once";
  if (good && job::parse_snapshot_report(job::to_termination_message(report))) {
    // What the Job reports is there: no upgrade may go on without it.
    world().objects.place(report.key, "snapshot");
    world().objects.place(snapshot::manifest_key(report.key), "{}");
  }
  outcome.succeeded = end_ != "badly";
  outcome.exit_code = job::exit_code(report.failure);
  outcome.message = end_ == "wordless" ? "Killed" : job::to_termination_message(report);
  return outcome;
}

/// snapshot-jobs really | well | badly REASON | wordless | slowly (after ten minutes) |
/// at-once: how Jobs of backups end from now on.
std::string BackupCommands::ends(Arguments& arguments) {
  arguments >> end_ >> reason_;
  return {};
}

/// backup-job NAME CLUSTER [done]: a Job of another operator that takes a backup; `done`: it ends.
std::string BackupCommands::foreign(Arguments& arguments) {
  std::string name, cluster, done;
  arguments >> name >> cluster >> done;
  const kube::Ref ref{kube::kJobs, {World::kNamespace, name}};
  if (!done.empty()) {
    world().server.remove(ref);
    return {};
  }
  kube::Object labels = api::base_labels(cluster);
  labels[api::kComponentLabel] = api::kBackupComponent;
  const json::object container{{"name", "backup"}, {"image", "elsewhere/backup:1"}};
  const json::object played{{"annotations", json::object{{sim::kPlayedAnnotation, ""}}}};
  kube::Object body{
      {"metadata", json::object{{"labels", labels}}},
      {"spec",
       json::object{{"template",
                     json::object{{"metadata", played},
                                  {"spec",
                                   json::object{{"restartPolicy", "Never"},
                                                {"containers", json::array{container}}}}}}}}};
  world().server.add(ref, std::move(body), "somebody");
  return {};
}

/// credentials [NAMESPACE/]NAME [KEY...]: a Secret with these keys, or none of that name any more.
std::string BackupCommands::credentials(Arguments& arguments) {
  std::string name, key;
  arguments >> name;
  kube::Object data;
  while (arguments >> key) {
    data[key] = "dmFsdWU=";
  }
  const auto slash = name.find('/');
  const bool elsewhere = slash != std::string::npos;
  const kube::Ref ref{kube::kSecrets,
                      {elsewhere ? name.substr(0, slash) : std::string(World::kNamespace),
                       elsewhere ? name.substr(slash + 1) : name}};
  if (data.empty()) {
    world().server.remove(ref);
  } else if (world().server.object(ref).empty()) {
    world().server.add(ref, kube::Object{{"data", data}}, "somebody");
  } else {
    world().server.edit(
        ref, [&data](kube::Object& object) { object["data"] = data; }, "", "somebody");
  }
  return {};
}

/// backups NAME: what status.backup says.
std::string BackupCommands::show(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto object = world().object(kube::kOpenBaoClusters, name);
  const auto& backup = kube::object_at(object, {"status", "backup"});
  std::string text = fmt::format("next {}; last {}; good {}; failed in a row {}\n",
                                 time_text(backup, "nextScheduledBackup"),
                                 time_text(backup, "lastBackupName"),
                                 kube::number_at(backup, {"successfulBackups"}),
                                 kube::number_at(backup, {"consecutiveFailures"}));
  for (const auto* part : {"active", "blocked"}) {
    const auto& found = kube::object_at(backup, {part});
    if (!found.empty()) {
      text += fmt::format("{} {}\n", part, kube::canonical_text(found));
    }
  }
  if (const auto why = text_at(backup, {"lastFailureReason"}); !why.empty()) {
    text += fmt::format("failure {}: {}\n", why, text_at(backup, {"lastFailureMessage"}));
  }
  const auto lock = text_at(object, {"status", "operationLock", "holder"});
  return text + (lock.empty() ? "no lock\n" : fmt::format("lock {}\n", lock));
}

/// backup-jobs: names and types of all Jobs of backups.
std::string BackupCommands::jobs(Arguments&) {
  std::string text;
  for (const auto& job : world().server.store().list(kube::kJobs, World::kNamespace)) {
    if (is_backup(*job)) {
      text += fmt::format("{} {} {}\n",
                          kube::key_of(*job).name,
                          kube::label_of(*job, api::kBackupTypeLabel),
                          kube::annotation_of(*job, api::kBackupKeyAnnotation));
    }
  }
  return text.empty() ? "none\n" : text;
}

/// lose-jobs [ended]: somebody deletes all Jobs of backups that run, or that have ended.
std::string BackupCommands::lose_jobs(Arguments& arguments) {
  std::string which;
  arguments >> which;
  std::vector<kube::Ref> lost;
  for (const auto& job : world().server.store().list(kube::kJobs, World::kNamespace)) {
    const bool ended = !kube::array_at(*job, {"status", "conditions"}).empty();
    if (is_backup(*job) && ended == (which == "ended")) {
      lost.push_back({kube::kJobs, kube::key_of(*job)});
    }
  }
  for (const auto& ref : lost) {
    world().server.remove(ref);
  }
  return lost.empty() ? "there is none\n" : "";
}

/// store: the keys of all objects in it, and the original that a manifest names.
std::string BackupCommands::store(Arguments&) {
  std::string text;
  for (const auto& [key, object] : world().objects.objects()) {
    const auto manifest = snapshot::parse_manifest(object.bytes).value_or(snapshot::Manifest{});
    text += key + (manifest.copy_of.empty() ? "" : " of a copy of " + manifest.copy_of) + "\n";
  }
  return text.empty() ? "empty\n" : text;
}

/// store-fails CALL WHEN PROBLEM: the next Put, Get, Head, List or Remove fails with it: before it
/// has an effect, Halfway or After.
std::string BackupCommands::store_fails(Arguments& arguments) {
  using Store = sim::MemoryStore;
  static const std::map<std::string, Store::Call> calls{{"Put", Store::Call::Put},
                                                        {"Get", Store::Call::Get},
                                                        {"Head", Store::Call::Head},
                                                        {"List", Store::Call::List},
                                                        {"Remove", Store::Call::Remove}};
  static const std::map<std::string, Store::When> times{{"Before", Store::When::Before},
                                                        {"Halfway", Store::When::Halfway},
                                                        {"After", Store::When::After}};
  static const std::map<std::string, objectstore::Problem> problems{
      {"StoreFull", objectstore::Problem::StoreFull},
      {"AccessDenied", objectstore::Problem::AccessDenied},
      {"CredentialsExpired", objectstore::Problem::CredentialsExpired},
      {"Unreachable", objectstore::Problem::Unreachable},
      {"OutcomeUnknown", objectstore::Problem::OutcomeUnknown}};
  std::string call, when, problem;
  arguments >> call >> when >> problem;
  world().objects.add_fault(
      {calls.at(call),
       times.at(when),
       objectstore::make_problem(problems.at(problem), "The store says no.")});
  return {};
}

/// store-away [no]: no call reaches the store from now on.
std::string BackupCommands::store_away(Arguments& arguments) {
  using Store = sim::MemoryStore;
  std::string no;
  arguments >> no;
  const Store::Hook refuse = [](Store::Call call, unsigned) {
    return Store::Fault{call,
                        Store::When::Before,
                        objectstore::make_problem(objectstore::Problem::Unreachable, "No answer.")};
  };
  world().objects.on_call(no.empty() ? refuse : Store::Hook());
  return {};
}

/// store-quota BYTES|no: the store has room for so much more than it holds now.
std::string BackupCommands::store_quota(Arguments& arguments) {
  std::size_t room = 0;
  const bool is_limited = static_cast<bool>(arguments >> room);
  for (const auto& entry : world().objects.objects()) {
    room += entry.second.bytes.size();
  }
  world().objects.quota = is_limited ? std::optional(room) : std::nullopt;
  return {};
}

/// spoil-snapshots cut | short | flip | none: what happens to a snapshot on its way from the
/// server.
std::string BackupCommands::spoil_snapshots(Arguments& arguments) {
  std::string how;
  arguments >> how;
  world().kubelet().executors().on_stream([how](const sim::BaoCall&) {
    return how == "cut"     ? sim::StreamFault::BreakOff
           : how == "short" ? sim::StreamFault::EndEarly
           : how == "flip"  ? sim::StreamFault::FlipByte
                            : sim::StreamFault::None;
  });
  return {};
}

std::string BackupCommands::until(const std::string& name, std::istringstream& arguments) {
  std::int64_t count = 0;
  std::string limit = "48h";
  arguments >> count >> limit;
  const auto patience = parse_duration(limit);
  const auto ended = [this, &name] {
    const auto backup = status_of(name);
    return kube::number_at(backup, {"successfulBackups"}) +
           kube::number_at(backup, {"consecutiveFailures"});
  };
  const bool reached = stage_.wait([&] { return ended() >= count; }, patience.value());
  const auto trace = stage_.take_notices();
  return reached ? trace
                 : trace + fmt::format("{} of {} backups ended within {}\n", ended(), count, limit);
}

}  // namespace baokeeper::scenario
