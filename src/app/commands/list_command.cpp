// `baokeeper job list`: prints what a store has of one cluster. A failure is a line with "failure",
// so that the plugin can tell it from the log around it. Exit code 0: listed; 1: not.
#include "job_flags.hpp"
#include "job_reactor.hpp"
#include "job_store.hpp"

#include "baokeeper/job/listing.hpp"

#include <boost/json.hpp>

#include <iostream>
#include <memory>

namespace baokeeper::app {
namespace {

struct ListCommand {
  job::StoreFlags store;
  std::string of;
  std::string peer;
};

async::Task<void> describe_into(Result<std::string>& text,
                                objectstore::Store& store,
                                snapshot::KeyScope scope,
                                std::optional<snapshot::KeyScope> peer) {
  text = co_await job::describe_snapshots(store, std::move(scope), std::move(peer));
}

Result<std::string> list_store(const ListCommand& command) {
  const auto scope = snapshot::scope_of(command.store.path_prefix, command.of);
  if (!scope) {
    return make_error(ErrorKind::Misconfigured, "--of must be NAMESPACE/CLUSTER");
  }
  const auto peer = snapshot::scope_of(command.store.path_prefix, command.peer);
  if (!peer && !command.peer.empty()) {
    return make_error(ErrorKind::Misconfigured, "--peer must be NAMESPACE/CLUSTER");
  }
  JobProcess process;
  auto store = open_job_store(process, command.store);
  RETURN_IF_ERROR(store);
  Result<std::string> text = make_error(ErrorKind::Timeout, "the Job was told to stop");
  process.run("list", describe_into(text, **store, *scope, peer));
  return text;
}

int print_listing(const Result<std::string>& text) {
  if (text) {
    std::cout << *text;
  } else {
    std::cout << boost::json::serialize(boost::json::object{{"failure", text.error().message}})
              << '\n';
  }
  std::cout.flush();
  return text ? 0 : 1;
}

}  // namespace

void add_list(CLI::App& job, Chosen& chosen) {
  auto* command = job.add_subcommand("list", "Prints the snapshots that a store has of a cluster");
  auto given = std::make_shared<ListCommand>();
  command->add_option("--of", given->of, "NAMESPACE/CLUSTER");
  command->add_option("--peer", given->peer, "NAMESPACE/CLUSTER of its other site")
      ->envname("LIST_PEER");
  add_store_flags(*command, given->store);
  command->callback(
      [&chosen, given] { chosen = [given] { return print_listing(list_store(*given)); }; });
}

}  // namespace baokeeper::app
