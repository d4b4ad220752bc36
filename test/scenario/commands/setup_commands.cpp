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

/// answered-by [quota|proxy|seal|mesh|router POD...]: that answers every request to these servers,
/// and to no others. Their own probes come from another address, and pass.
std::string answered_by(Stage& stage, std::istringstream& arguments) {
  static const std::map<std::string, std::pair<int, std::string>> answers = {
      {"quota", {429, R"({"errors":["request path: rate limit quota exceeded"]})"}},
      {"proxy", {200, "{}"}},
      {"seal", {503, R"({"initialized":true,"sealed":true,"standby":true})"}},
      {"mesh", {403, "RBAC: access denied"}},
      {"router", {404, "default backend - 404"}}};
  std::string who;
  arguments >> who;
  const std::string pods = " " + rest_of(arguments) + " ";
  sim::Fleet& fleet = stage.world().fleet;
  for (const std::string& cluster : fleet.clusters()) {
    for (sim::Server* server : fleet.servers(cluster)) {
      const bool named = pods.find(" " + server->node_id() + " ") != std::string::npos;
      server->foreign_answer = named ? std::optional(answers.at(who)) : std::nullopt;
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
  if (name == "answered-by") {
    return answered_by(stage, arguments);
  }
  return std::nullopt;
}

}  // namespace baokeeper::scenario
