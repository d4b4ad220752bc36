// A new operator knows only what status and the servers tell it. It must not call a trouble over
// that is still there: the alert would close, and open again minutes later. After each command of
// a story that leaves a cluster Degraded, two copies of the world go on, one with a new operator.
#include "fault/reference.hpp"
#include "scenario/script.hpp"
#include "scenario/stage.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <sstream>

namespace baokeeper::fault {
namespace successor_test {

bool is_degraded(const kube::json::value& cluster) {
  return std::ranges::any_of(
      kube::array_at(cluster.get_object(), {"status", "conditions"}), [](const auto& condition) {
        return kube::text_at(condition.get_object(), {"type"}) == "Degraded" &&
               kube::text_at(condition.get_object(), {"status"}) == "True";
      });
}

bool has_degraded_cluster(scenario::World& world) {
  sim::Request request;
  request.verb = sim::Verb::List;
  request.ref = {kube::kOpenBaoClusters, {scenario::World::kNamespace, ""}};
  const auto reply = world.server.perform(request);
  return std::ranges::any_of(kube::array_at(reply.body, {"items"}), is_degraded);
}

/// The Events that `commands` bring in a copy of the world.
std::string events_of_copy(scenario::Stage& stage, const std::vector<std::string>& commands) {
  Branches copy("", {});
  if (copy.begin({Spoil::Kind::Crash, 1})) {
    std::string events;
    for (const auto& command : commands) {
      events += stage.perform(command);
    }
    copy.end(events);
  }
  EXPECT_EQ(copy.visits().at(0).status, 0);
  return copy.visits().at(0).report;
}

/// The clusters of which `events` say that their trouble is over.
std::vector<std::string> recoveries_in(const std::string& events) {
  constexpr std::string_view kRecovered = "Normal Recovered ";
  std::vector<std::string> found;
  std::istringstream lines(events);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with(kRecovered)) {
      found.push_back(line.substr(kRecovered.size(), line.find(':') - kRecovered.size()));
    }
  }
  return found;
}

/// Whether the trouble that `events` call over has given way to another one for the old operator.
/// It then stays Degraded, and has no Event for the end of the first.
bool has_given_way(scenario::Stage& stage, const std::string& cluster, const std::string& events) {
  const std::string start = "Normal Recovered " + cluster + ": ";
  const auto from = events.find(start) + start.size();
  const std::string reason = events.substr(from, events.find(' ', from) - from);
  const std::string later =
      events_of_copy(stage, {"run 7m", "conditions " + cluster + " Degraded"});
  const auto degraded = later.find("Degraded=True ");
  return degraded != std::string::npos && later.find(reason, degraded) == std::string::npos;
}

class Successor : public testing::TestWithParam<std::string> {};

TEST_P(Successor, CallsNoTroubleOverThatIsStillThere) {
  scenario::Stage stage;
  int number = 0;
  for (const auto& command : commands_of(GetParam())) {
    stage.perform(command);
    ++number;
    if (!stage.world().operator_runs() || !has_degraded_cluster(stage.world())) {
      continue;
    }
    const auto events = events_of_copy(stage, {"restart-operator", "run 30s"});
    for (const auto& recovery : recoveries_in(events)) {
      if (command.starts_with("edit " + recovery + " ") && has_given_way(stage, recovery, events)) {
        continue;
      }
      // What a person has just mended, the old operator may only notice with its next safety pass.
      EXPECT_THAT(recoveries_in(events_of_copy(stage, {"run 7m"})), testing::Contains(recovery))
          << "after command " << number << ", " << command << ", a new operator says:\n"
          << events;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Stories,
                         Successor,
                         testing::ValuesIn(scenario::scripts_in("test/scenario/stories")),
                         [](const auto& info) {
                           return std::filesystem::path(info.param).stem().string();
                         });

}  // namespace successor_test
}  // namespace baokeeper::fault
