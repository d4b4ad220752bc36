// `baokeeper job restore`: the flags, which environment variables can give too, under the names
// that the existing operator of this API uses in its Jobs. Exit codes: job::RestoreFailure.
#include "../api_group_flag.hpp"
#include "job_flags.hpp"
#include "job_reactor.hpp"
#include "job_store.hpp"

#include "baokeeper/base/audit/audit_files.hpp"
#include "baokeeper/job/restore.hpp"
#include "baokeeper/kube/config.hpp"
#include "baokeeper/kube/http_api.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fstream>
#include <memory>

namespace baokeeper::app {
namespace {

struct RestoreCommand {
  job::RestoreFlags flags;
  std::string kubeconfig;  // "" = that of the pod
  std::string message_file = "/dev/termination-log";
};

bool leave(const job::RestoreReport& report, const std::string& message_file) {
  std::ofstream file(message_file);
  file << job::to_termination_message(report);
  file.flush();
  return file.good();
}

/// Gives the exit code.
int end(const job::RestoreReport& report, const std::string& message_file) {
  leave(report, message_file);
  telemetry::log(report.succeeded() ? telemetry::Level::Info : telemetry::Level::Error,
                 report.message,
                 {{"operation", report.operation},
                  {"failure", std::string(to_string(report.failure))},
                  {"reason", report.reason},
                  {"submission", std::string(to_string(report.submission))},
                  {"server", report.target},
                  {"digest", report.digest}});
  return job::exit_code(report.failure);
}

Result<kube::Config> config_of(const RestoreCommand& command) {
  const auto environment = kube::process_environment();
  return command.kubeconfig.empty() ? kube::in_cluster_config(environment)
                                    : kube::load_config({command.kubeconfig, ""}, environment);
}

/// From the flags to a store and an API server that are opened and an action that may begin.
job::RestoreReport restore(const RestoreCommand& command) {
  const auto& flags = command.flags;
  auto inputs = job::read_inputs(flags);
  if (!inputs.ok()) {
    return job::bad_input(flags, inputs.error());
  }
  auto config = config_of(command);
  if (!config.ok()) {
    return job::bad_input(flags, config.error());
  }
  JobProcess process;
  net::HttpClient http(process.context(), process.clock(), kube::api_server_limits());
  auto kube = kube::HttpApi::open(process.clock(), http, std::move(config).value());
  if (!kube.ok()) {
    return job::bad_input(flags, kube.error());
  }
  auto store = open_job_store(process, flags.store);
  if (!store.ok()) {
    return job::bad_input(flags, store.error());
  }
  const auto tell = [&command](const job::RestoreReport& report) {
    return leave(report, command.message_file);
  };
  job::Restore action(process.context(),
                      process.clock(),
                      process.bao(),
                      **store,
                      **kube,
                      std::move(inputs).value(),
                      tell);
  process.run("restore", action.run());
  return action.report();
}

void add_request_flags(CLI::App& command, job::RestoreFlags& flags) {
  command.add_option("--operation", flags.operation, "UID of the OpenBaoRestore")
      ->envname("RESTORE_REQUEST_UID");
  command.add_option("--request", flags.request, "Name of the OpenBaoRestore")
      ->envname("RESTORE_REQUEST_NAME");
  command.add_option("--key", flags.key, "Key of the snapshot to restore")->envname("RESTORE_KEY");
  command.add_option(
      "--select", flags.select, "Instead of --key: the newest snapshot of NAMESPACE/CLUSTER");
  command.add_option("--before", flags.before, "With --select: latest time (RFC 3339) that counts");
  command.add_option("--peer", flags.peer, "With --select: NAMESPACE/CLUSTER of the other site")
      ->envname("RESTORE_PEER");
  command
      .add_option("--own", flags.own, "Stop if one of these NAMESPACE/CLUSTER has a newer snapshot")
      ->envname("RESTORE_OWN");
  command
      .add_option("--own-path-prefix", flags.own_prefix, "Path prefix of the snapshots of --own")
      ->envname("RESTORE_OWN_PATH_PREFIX");
  command
      .add_option("--ignore-newer", flags.ignore_newer, "Go on if this key is the newest of --own")
      ->envname("RESTORE_IGNORE_NEWER");
  command
      .add_option("--expected-since",
                  flags.expected_since,
                  "Stop at a snapshot from before this time, unless --ignore-newer has its key")
      ->envname("RESTORE_EXPECTED_SINCE");
  command
      .add_option("--seal-keys", flags.seal_keys, "Names of the servers' static keys, for messages")
      ->envname("RESTORE_SEAL_KEYS");
  command.add_option("--volume-size", flags.volume_size, "Bytes of a server's data volume")
      ->envname("RESTORE_VOLUME_SIZE");
  command.add_option("--audit", flags.audit, "The cluster's audit devices, as JSON")
      ->envname(kAuditSummaryVariable);
  command.add_option(
      "--expected-digest", flags.expected_digest, "Digest that the snapshot must have; \"\": any");
  command.add_option(
      "--expected-size", flags.expected_size, "Size in bytes that the snapshot must have; 0: any");
  command.add_option(
      "--largest-size", flags.largest_size, "Largest size in bytes that there is room for");
  command.add_option("--expected-cluster-id",
                     flags.expected_cluster_id,
                     "Cluster that the snapshot must be from; \"\": any");
  command.add_option("--expected-version",
                     flags.expected_version,
                     "Version that the snapshot must have; \"\": any");
  command.add_flag("--force", flags.force, "The server does not check whether its seal key fits")
      ->envname("RESTORE_FORCE");
  command.add_flag("--into-empty", flags.into_empty, "The server was made for this restore")
      ->envname("RESTORE_INTO_EMPTY");
  command.add_flag("--refuse-copies", flags.refuses_copies, "Refuse the data of an isolated copy")
      ->envname("RESTORE_REFUSES_COPIES");
  command.add_flag("--for-reader",
                   flags.for_reader,
                   "Send the data with the empty server's recovery key, and without logins");
  command.add_option("--deadline", flags.deadline, "Time (RFC 3339) after which nothing is sent")
      ->envname("RESTORE_PREPARATION_DEADLINE");
  command.add_option("--pod-name", flags.pod_name, "Name of this Job's pod")->envname("POD_NAME");
  command.add_option("--pod-uid", flags.pod_uid, "UID of this Job's pod")->envname("POD_UID");
  command.add_option("--scratch", flags.scratch, "Directory for the snapshot");
  command.add_option("--timeout", flags.timeout, "Time for everything, such as 30m");
}

}  // namespace

void add_restore(CLI::App& job, Chosen& chosen) {
  auto* command = job.add_subcommand("restore", "Puts one snapshot back, at most once ever");
  auto given = std::make_shared<RestoreCommand>();
  add_request_flags(*command, given->flags);
  add_server_flags(*command, given->flags.servers);
  add_login_flags(*command, given->flags.login);
  add_store_flags(*command, given->flags.store);
  add_api_group(*command);
  command->add_option(
      "--kubeconfig", given->kubeconfig, "Kubeconfig; \"\": the pod's service account");
  command->add_option("--message-file", given->message_file, "Where the report goes");
  command->callback(
      [&chosen, given] { chosen = [given] { return end(restore(*given), given->message_file); }; });
}

}  // namespace baokeeper::app
