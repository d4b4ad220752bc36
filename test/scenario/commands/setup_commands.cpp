#include "scenario/commands/setup_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/stage.hpp"

namespace baokeeper::scenario {
namespace {

/// setup-fails WHAT standby|leader ERROR, or setup-fails WHAT no: the setup after unsealing fails
/// on servers of version WHAT, with that text in their configuration, or of that pod ("ns/c-1").
/// With `leader` only an election shows it.
std::string setup_fails(Stage& stage, std::istringstream& arguments) {
  std::string what;
  std::string as;
  arguments >> what >> as;
  std::optional<sim::SetupFailure> failure;
  if (as != "no") {
    failure = sim::SetupFailure{rest_of(arguments), as == "leader"};
  }
  stage.world().fleet.fail_setup(what, failure);
  return {};
}

/// gets-snapshot POD...: their servers catch up by a snapshot from the leader, and keep their
/// caches.
std::string gets_snapshot(Stage& stage, std::istringstream& arguments) {
  for (std::string pod; arguments >> pod;) {
    if (!stage.world().fleet.install_snapshot("ns/" + pod)) {
      return pod + " is no standby\n";
    }
  }
  return {};
}

/// over-quota [POD...]: a rate limit quota that exempts no path refuses every request to these
/// servers, and to no others. Their own probes come from another address, and pass.
std::string over_quota(Stage& stage, std::istringstream& arguments) {
  const std::string pods = " " + rest_of(arguments) + " ";
  sim::Fleet& fleet = stage.world().fleet;
  for (const std::string& cluster : fleet.clusters()) {
    for (sim::Server* server : fleet.servers(cluster)) {
      server->over_quota = pods.find(" " + server->node_id() + " ") != std::string::npos;
    }
  }
  return {};
}

}  // namespace

std::optional<std::string> perform_setup_command(Stage& stage,
                                                 const std::string& name,
                                                 std::istringstream& arguments) {
  if (name == "setup-fails") {
    return setup_fails(stage, arguments);
  }
  if (name == "gets-snapshot") {
    return gets_snapshot(stage, arguments);
  }
  if (name == "over-quota") {
    return over_quota(stage, arguments);
  }
  return std::nullopt;
}

}  // namespace baokeeper::scenario
