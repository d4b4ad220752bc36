// The table of what waits for what: which state a status means, what people are told, and the page
// and the list that are generated from it. BAOKEEPER_REWRITE=1 writes those two anew.
#include "baokeeper/api/activity/activity.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <span>
#include <sstream>

namespace baokeeper::api {
namespace activity_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

/// A running cluster, with more members in status and spec.
Cluster cluster_with(const std::string& status, const std::string& spec = "") {
  Cluster cluster;
  cluster.key = {"vault", "west"};
  cluster.spec = kube::parse_or_null("{" + spec + "}").as_object();
  cluster.spec.emplace("version", "2.6.2");
  cluster.status = kube::parse_or_null("{" + status + "}").as_object();
  cluster.status.emplace("initialized", true);
  cluster.status.emplace("release", Object{{"version", "2.6.2"}, {"image", "openbao:2.6.2"}});
  return cluster;
}

std::vector<std::string_view> states_of(const Cluster& cluster, const Circumstances& known = {}) {
  std::vector<std::string_view> names;
  for (const State state : kAllStates) {
    if (is_in(state, cluster, known)) {
      names.push_back(enum_name(state));
    }
  }
  return names;
}

std::string lock_of(std::string_view operation) {
  return fmt::format(R"("operationLock": {{"operation": "{}", "holder": "somebody"}})", operation);
}

std::string rolling(std::string_view more, std::string_view from = "2.6.2") {
  return fmt::format(R"("upgrade": {{"fromVersion": "{0}", "fromImage": "openbao:{0}",
                        "targetVersion": "2.7.2", {1}}})",
                     from,
                     more);
}

std::string colours(std::string_view phase, std::string_view more = R"("elections": 0)") {
  return fmt::format(R"("blueGreen": {{"phase": "{}", "greenVersion": "2.7.2", {}}})", phase, more);
}

constexpr const char* kFailure = R"("failure": {"reason": "PodNotReady", "message": "No."})";
constexpr const char* kPeer = R"("standby": {"peer": {"name": "east", "namespace": "safe"}})";

TEST(States, AClusterAtRestIsInNone) { EXPECT_THAT(states_of(cluster_with("")), IsEmpty()); }

TEST(States, AnUpgradeIsInExactlyOne) {
  const std::string lock = lock_of("Upgrade") + ",";
  const std::pair<std::string, const char*> cases[] = {
      {lock + rolling(R"("phase": "Preflight")"), "RollingChecks"},
      {lock + rolling(R"("phase": "Pods")"), "RollingUpgrade"},
      {rolling(kFailure), "RollingStopped"},
      {rolling(kFailure, "2.6.1"), "RollingStoppedMidway"},
      {lock + colours("Preflight"), "BlueGreenChecks"},
      {lock + colours("Promoting"), "BlueGreen"},
      {colours("Syncing"), "BlueGreenWaits"},
      {colours("Syncing", kFailure), "BlueGreenStopped"},
      {colours("OfANewerRelease"), "BlueGreenStopped"},
      {lock_of("Upgrade"), "Reserved"},
  };
  for (const auto& [status, state] : cases) {
    EXPECT_THAT(states_of(cluster_with(status)), ElementsAre(state)) << status;
  }
}

TEST(States, WhoTakesTheLockAsksTheLockItself) {
  for (const auto& [operation, state] : {std::pair("Backup", "BackingUp"),
                                         std::pair("Restore", "Restoring"),
                                         std::pair("OfANewerRelease", "Reserved")}) {
    const Cluster cluster = cluster_with(lock_of(operation));
    EXPECT_THAT(states_of(cluster), ElementsAre(state));
    EXPECT_THAT(states_of(cluster, {.takes_lock = true}), IsEmpty());
  }
}

TEST(States, AHoldWithoutALockIsARestore) {
  Cluster cluster = cluster_with("");
  cluster.annotations["openbao.org/restore-hold"] = "u1";
  EXPECT_THAT(states_of(cluster, {.takes_lock = true}), ElementsAre("Restoring"));
}

TEST(Table, TwoServersAreNotUpgradedOneByOne) {
  const auto found = blocker(Action::Upgrade, cluster_with("", R"("replicas": 2)"));
  EXPECT_TRUE(found.value_or(Blocker{}).refused);
  EXPECT_THAT(found.value_or(Blocker{}).message(), HasSubstr("Set spec.replicas to 3"));
  EXPECT_FALSE(is_blocked(
      Action::Upgrade, cluster_with("", R"("replicas": 2, "upgrade": {"strategy": "BlueGreen"})")));
  EXPECT_FALSE(is_blocked(
      Action::Upgrade, cluster_with(R"("standby": {"phase": "Following"})", R"("replicas": 2)")));
}

TEST(Table, AStandbyRefusesAndNamesItsPrimary) {
  const Cluster standby = cluster_with(R"("standby": {"phase": "Following"})", kPeer);
  for (const Action action : {Action::Backup, Action::Restore, Action::OneSecret}) {
    const Blocker found = blocker(action, standby, {.forced = true}).value_or(Blocker{});
    EXPECT_TRUE(found.refused) << enum_name(action);
    EXPECT_THAT(found.message(), HasSubstr("cluster east in namespace safe"));
  }
}

TEST(Table, ARefusalIsReportedBeforeAWait) {
  const Cluster cluster = cluster_with(rolling(R"("phase": "Pods")"), R"("paused": true)");
  const Blocker found = blocker(Action::Restore, cluster).value_or(Blocker{});
  EXPECT_EQ(found.state, State::RollingUpgrade);
  EXPECT_THAT(found.message(), HasSubstr("has spec.force"));
  const auto forced = blocker(Action::Restore, cluster, {.forced = true});
  EXPECT_TRUE(forced && forced->state == State::Paused && !forced->refused);
}

TEST(Table, OnlyARestoreCanBeForced) {
  for (const State state : kAllStates) {
    for (const Action action : kAllActions) {
      EXPECT_TRUE(action == Action::Restore || answer(action, state) <= Answer::Refused);
    }
  }
}

TEST(Table, BackupsGoOnWheneverAnUpgradeDoesNotMove) {
  using enum State;
  for (const State state : {RollingStopped,
                            RollingStoppedMidway,
                            BlueGreenWaits,
                            BlueGreenStopped,
                            ChangingSeal,
                            TwoServers,
                            Shrinking,
                            SealPluginFirst,
                            RestartFirst}) {
    EXPECT_EQ(answer(Action::Backup, state), Answer::Begins) << enum_name(state);
  }
}

std::string_view cell_text(Answer cell) {
  switch (cell) {
    case Answer::Begins:
      return "";
    case Answer::Waits:
      return "waits";
    case Answer::Refused:
      return "**refused**";
    case Answer::WaitsUnlessForced:
      return "waits¹";
    case Answer::RefusedUnlessForced:
      return "**refused**¹";
  }
  return {};
}

std::string table_of(std::span<const Action> actions) {
  std::string text = "\n| While the cluster is in state |";
  std::string rule = "|---|";
  for (const Action action : actions) {
    text += fmt::format(" {} |", enum_name(action));
    rule += "---|";
  }
  text += "\n" + rule + "\n";
  for (const State state : kAllStates) {
    std::string cells;
    bool is_empty = true;
    for (const Action action : actions) {
      cells += fmt::format(" {} |", cell_text(answer(action, state)));
      is_empty = is_empty && answer(action, state) == Answer::Begins;
    }
    text += is_empty ? "" : fmt::format("| {} |{}\n", enum_name(state), cells);
  }
  return text;
}

template <class Enum, std::size_t size>
std::string meanings(std::string_view title, const std::array<Enum, size>& all) {
  std::string text = fmt::format("\n| {} | Meaning |\n|---|---|\n", title);
  for (const Enum one : all) {
    text += fmt::format("| {} | {} |\n", enum_name(one), meaning(one));
  }
  return text;
}

/// Compares what stands between `begin` and `end` in the file; "" is its start or its end.
void expect_generated(const char* path,
                      const std::string& begin,
                      const std::string& end,
                      const std::string& wanted) {
  std::ostringstream read;
  read << std::ifstream(path).rdbuf();
  std::string text = read.str();
  ASSERT_NE(text.find(begin), std::string::npos) << path;
  const auto from = text.find(begin) + begin.size();
  const auto length = end.empty() ? std::string::npos : text.find(end, from) - from;
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(path) << text.replace(from, length, wanted);
    return;
  }
  EXPECT_EQ(text.substr(from, length), wanted) << "run with BAOKEEPER_REWRITE=1";
}

TEST(WaitingPage, ShowsTheTable) {
  const auto expect_part = [](const std::string& name, const std::string& wanted) {
    expect_generated("docs/operations/waiting.md",
                     fmt::format("<!-- {}: generated from src/api/activity -->\n", name),
                     "<!-- /" + name,
                     wanted + "\n");
  };
  // One table of all actions would be too wide for the page.
  const auto first_on_data = static_cast<std::size_t>(Action::Backup);
  expect_part("servers", table_of(std::span(kAllActions).first(first_on_data)));
  expect_part("data", table_of(std::span(kAllActions).subspan(first_on_data)));
  expect_part("actions", meanings("Action", kAllActions));
  expect_part("states", meanings("State", kAllStates));
}

TEST(Registry, IsListedForTheCampaign) {
  std::string text = "# The operations of api::kOperationKinds. api_test writes this file.\n";
  for (const OperationKind& kind : kOperationKinds) {
    text += fmt::format("{}\n", kind.name);
    EXPECT_TRUE(std::filesystem::exists(fmt::format("docs/{}", kind.page))) << kind.name;
    for (const schema::Field* kept : kind.kept) {
      EXPECT_TRUE(kept == nullptr || parent_of(*kept) == kind.status) << kind.name;
    }
  }
  expect_generated("test/golden/operations.txt", "", "", text);
}

}  // namespace activity_test
}  // namespace baokeeper::api
