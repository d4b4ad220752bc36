// `baokeeper job snapshot`: the flags, which environment variables can give too, under the names
// that the existing operator of this API uses in its Jobs. Exit codes: job::SnapshotFailure.
#include "job_flags.hpp"
#include "job_reactor.hpp"
#include "job_store.hpp"

#include "baokeeper/base/audit/audit_files.hpp"
#include "baokeeper/job/snapshot.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fstream>
#include <memory>

namespace baokeeper::app {
namespace {

/// Gives the exit code.
int report(const job::SnapshotReport& told, const std::string& message_file) {
  std::ofstream(message_file) << job::to_termination_message(told);
  if (!told.succeeded()) {
    telemetry::log(telemetry::Level::Error,
                   told.message,
                   {{"operation", told.operation},
                    {"failure", std::string(to_string(told.failure))},
                    {"reason", told.reason}});
    return job::exit_code(told.failure);
  }
  if (told.check) {
    telemetry::log(telemetry::Level::Info, "the store works", {{"operation", told.operation}});
    return 0;
  }
  telemetry::log(
      told.retention_problem.empty() ? telemetry::Level::Info : telemetry::Level::Warning,
      told.retention_problem.empty() ? "the backup is done"
                                     : "the backup is done, but old snapshots remain",
      {{"operation", told.operation},
       {"key", told.key},
       {"duration_ms", std::to_string(told.duration.count())},
       {"deleted", std::to_string(told.deleted_count)},
       {"retention_problem", told.retention_problem}});
  return 0;
}

/// From the flags to a store that is opened and an action that may begin.
job::SnapshotReport take(const job::SnapshotFlags& flags) {
  auto inputs = job::read_inputs(flags);
  if (!inputs.ok()) {
    return job::bad_input(flags, inputs.error());
  }
  JobProcess process;
  auto store = open_job_store(process, flags.store);
  if (!store.ok()) {
    return job::bad_input(flags, store.error());
  }
  job::Snapshot action(
      process.context(), process.clock(), process.bao(), **store, std::move(inputs).value());
  process.run("snapshot", action.run());
  return action.report();
}

}  // namespace

void add_snapshot(CLI::App& job, Chosen& chosen) {
  auto* command =
      job.add_subcommand("snapshot", "Takes a snapshot from the leader into an object store");
  auto flags = std::make_shared<job::SnapshotFlags>();
  auto message = std::make_shared<std::string>("/dev/termination-log");
  command->add_option("--operation", flags->operation, "Id, repeated in the report")
      ->envname("BACKUP_OPERATION");
  command->add_option("--type", flags->type, "scheduled, manual, pre-upgrade or pre-restore")
      ->envname("BACKUP_TYPE");
  command->add_option("--key", flags->key, "Key of the object to store")->envname("BACKUP_KEY");
  command->add_option("--audit", flags->audit, "The cluster's audit devices, as JSON")
      ->envname(kAuditSummaryVariable);
  command
      ->add_option("--origin", flags->origin, "For the manifest; retention deletes no other origin")
      ->envname("BACKUP_ORIGIN");
  command->add_option("--recovery-login", flags->recovery_login, "For the manifest; no secret")
      ->envname("BACKUP_RECOVERY_LOGIN");
  command
      ->add_option("--peer", flags->peer, "For the manifest: NAMESPACE/CLUSTER of the other site")
      ->envname("BACKUP_PEER");
  command->add_option("--copy-of", flags->copy_of, "For the manifest: the original of a copy")
      ->envname("BACKUP_COPY_OF");
  command
      ->add_option("--unfollowed-primary-since",
                   flags->unfollowed_primary_since,
                   "For the manifest, if the other site does not follow: since when this one leads")
      ->envname("BACKUP_UNFOLLOWED_PRIMARY_SINCE");
  command->add_option("--owner", flags->owner, "UID of the cluster; retention deletes no other's")
      ->envname("BACKUP_OWNER");
  command
      ->add_option(
          "--former-owners", flags->former_owners, "UIDs of the clusters that had its volumes")
      ->envname("BACKUP_FORMER_OWNERS");
  command->add_option("--owner-created", flags->owner_created, "When the cluster was created")
      ->envname("BACKUP_OWNER_CREATED");
  command->add_option("--owner-since", flags->owner_since, "When the cluster was initialized")
      ->envname("BACKUP_OWNER_SINCE");
  command->add_option("--acknowledged", flags->acknowledged, "Other data up to this time is known")
      ->envname("BACKUP_ACKNOWLEDGED");
  command->add_flag("--check", flags->check, "Only tests the store, and takes no snapshot")
      ->envname("BACKUP_CHECK");
  add_server_flags(*command, flags->servers);
  add_login_flags(*command, flags->login);
  add_store_flags(*command, flags->store);
  command->add_option("--max-count", flags->retention_max_count, "Snapshots to keep; 0: any number")
      ->envname("BACKUP_RETENTION_MAX_COUNT");
  command
      ->add_option("--max-age",
                   flags->retention_max_age,
                   "Age up to which snapshots are kept, such as 168h; \"\": any")
      ->envname("BACKUP_RETENTION_MAX_AGE");
  command->add_option(
      "--keep", flags->keep, "Key of a snapshot that is never deleted; may be repeated");
  command->add_option("--timeout", flags->timeout, "Time for everything, such as 30m")
      ->envname("BACKUP_TIMEOUT");
  command->add_option("--message-file", *message, "Where the report goes");
  command->callback([&chosen, flags, message] {
    chosen = [flags, message] { return report(take(*flags), *message); };
  });
}

}  // namespace baokeeper::app
