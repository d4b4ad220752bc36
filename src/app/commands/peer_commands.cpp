// `baokeeper job join|wait-synced|promote|demote|remove-peers|repair-consensus`: the actions on the
// Raft configuration, which differ in nothing but their name and one flag.
#include "job_flags.hpp"
#include "job_reactor.hpp"

#include "baokeeper/job/peer_action.hpp"

#include <map>
#include <memory>

namespace baokeeper::app {
namespace {

const std::map<std::string_view, const char*> kSentences{
    {"join", "Brings every Green server into the Raft configuration, without a vote"},
    {"wait-synced", "Waits until every Green server has what the leader has"},
    {"promote", "Gives every Green server its vote"},
    {"demote", "Moves votes and leadership from Blue to Green"},
    {"remove-peers", "Removes the servers of one colour from the Raft configuration"},
    {"repair-consensus", "Moves votes and leadership back to Blue"},
    {"measure", "Reads how much data the leader has"},
};

void add_action(CLI::App& job, Chosen& chosen, std::string_view action) {
  auto* command = job.add_subcommand(std::string(action), kSentences.at(action));
  auto flags = std::make_shared<job::PeerFlags>();
  auto message = std::make_shared<std::string>("/dev/termination-log");
  flags->action = action;
  command->add_option("--operation", flags->operation, "Id, repeated in the result")
      ->envname("UPGRADE_OPERATION");
  command->add_option("--namespace", flags->servers.ns, "Namespace of the cluster")
      ->envname("CLUSTER_NAMESPACE");
  command->add_option("--cluster", flags->servers.cluster, "Name of the cluster")
      ->envname("CLUSTER_NAME");
  command->add_option("--blue", flags->blue, "Pods of the servers that serve now")
      ->delimiter(',')
      ->envname("UPGRADE_BLUE_PODS");
  command->add_option("--green", flags->green, "Pods of the servers that take over")
      ->delimiter(',')
      ->envname("UPGRADE_GREEN_PODS");
  if (action == "remove-peers") {
    command->add_option("--remove", flags->remove, "The colour that goes: blue or green");
  }
  command->add_option("--role", flags->login.role, "JWT role")->envname("UPGRADE_JWT_AUTH_ROLE");
  command->add_option("--mount", flags->login.mount, "JWT auth mount");
  command->add_option("--token-file", flags->login.token_file, "ServiceAccount token")
      ->envname("JWT_TOKEN_PATH");
  command->add_option("--ca-file", flags->servers.ca_file, "Trusted roots in PEM")
      ->envname("TLS_CA_PATH");
  command->add_option(
      "--server-name", flags->servers.server_name, "Name in the servers' certificates");
  command->add_flag("!--no-tls", flags->servers.tls, "The servers listen without TLS");
  command
      ->add_option(
          "--sync-threshold", flags->sync_threshold, "Raft entries that a server may lag behind")
      ->envname("UPGRADE_SYNC_THRESHOLD");
  command->add_option("--timeout", flags->timeout, "Time for everything, such as 10m")
      ->envname("UPGRADE_TIMEOUT");
  command->add_option("--message-file", *message, "Where the result goes");
  command->callback([&chosen, flags, message] {
    chosen = [flags, message] {
      auto inputs = job::read_inputs(*flags);
      if (!inputs.ok()) {
        return report(job::bad_input(*flags, inputs.error()), *message);
      }
      JobProcess process;
      job::PeerAction running(
          process.context(), process.clock(), process.bao(), std::move(inputs).value());
      process.run(flags->action, running.run());
      return report(running.result(), *message);
    };
  });
}

}  // namespace

void add_peer_actions(CLI::App& job, Chosen& chosen) {
  for (const auto action : job::kPeerActions) {
    add_action(job, chosen, action);
  }
}

}  // namespace baokeeper::app
