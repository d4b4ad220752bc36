// `baokeeper job ACTION`: what executor Jobs run. The result goes to the termination message, where
// the operation that started the Job reads it, and to the log. Exit code of step-down: 0: done, or
// nothing to do; 2: not.
#include "job_flags.hpp"
#include "job_reactor.hpp"

#include "baokeeper/job/step_down.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fstream>
#include <memory>

namespace baokeeper::app {

int report(const job::JobResult& result, const std::string& message_file) {
  std::ofstream(message_file) << job::to_termination_message(result);
  telemetry::log(result.succeeded() ? telemetry::Level::Info : telemetry::Level::Error,
                 result.message,
                 {{"operation", result.operation},
                  {"action", result.action},
                  {"outcome", std::string(to_string(result.outcome))},
                  {"reason", std::string(to_string(result.reason))}});
  return result.succeeded() ? 0 : 2;
}

namespace {

void add_step_down(CLI::App& job, Chosen& chosen) {
  auto* command = job.add_subcommand("step-down", "Moves leadership away from one server");
  auto flags = std::make_shared<job::StepDownFlags>();
  auto message = std::make_shared<std::string>("/dev/termination-log");
  command->add_option("--operation", flags->operation, "Id, repeated in the result")
      ->envname("UPGRADE_OPERATION");
  command->add_option("--namespace", flags->ns, "Namespace of the cluster")
      ->envname("CLUSTER_NAMESPACE");
  command->add_option("--cluster", flags->cluster, "Name of the cluster")->envname("CLUSTER_NAME");
  command->add_option("--stateful-set",
                      flags->stateful_set,
                      "StatefulSet of the servers, when not named as the cluster");
  command->add_option("--servers", flags->servers, "Number of servers")
      ->envname("CLUSTER_REPLICAS");
  command->add_option("--pod", flags->pod, "Pod of the server that steps down")
      ->envname("UPGRADE_POD");
  command->add_option("--role", flags->role, "JWT role")->envname("UPGRADE_JWT_AUTH_ROLE");
  command->add_option("--mount", flags->mount, "JWT auth mount");
  command->add_option("--token-file", flags->token_file, "ServiceAccount token")
      ->envname("JWT_TOKEN_PATH");
  command->add_option("--ca-file", flags->ca_file, "Trusted roots in PEM")->envname("TLS_CA_PATH");
  command->add_option("--server-name", flags->server_name, "Name in the servers' certificates");
  command->add_flag("!--no-tls", flags->tls, "The servers listen without TLS");
  command->add_option("--timeout", flags->timeout, "Time for everything, such as 60s")
      ->envname("UPGRADE_TIMEOUT");
  command->add_option("--message-file", *message, "Where the result goes");
  command->callback([&chosen, flags, message] {
    chosen = [flags, message] {
      auto inputs = job::read_inputs(*flags);
      if (!inputs.ok()) {
        return report(job::bad_input(*flags, inputs.error()), *message);
      }
      JobProcess process;
      job::StepDown action(
          process.context(), process.clock(), process.bao(), std::move(inputs).value());
      process.run("step-down", action.run());
      return report(action.result(), *message);
    };
  });
}

}  // namespace

void add_job_commands(CLI::App& root, Chosen& chosen) {
  auto* job =
      root.add_subcommand("job", "Inside Jobs: what they do to OpenBao, or for a take-over");
  job->require_subcommand(1);
  add_step_down(*job, chosen);
  add_peer_actions(*job, chosen);
  add_snapshot(*job, chosen);
  add_restore(*job, chosen);
  add_list(*job, chosen);
  add_secrets(*job, chosen);
  add_rehearse(*job, chosen);
  add_take_over(*job, chosen);
}

}  // namespace baokeeper::app
